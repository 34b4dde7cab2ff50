/** Tests the manual's site, which docs/site/build creates, with the browser tools of the console. */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { after, afterEach, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { launch } from "./browser.ts";

const SITE = resolve("../../../../target/manual");
const PHONE = { width: 375, height: 800 };
const SMALLEST_LEGIBLE_PIXELS = 10;

/** Each term, and the page that a reader who searches for it wants. */
const SEARCHES = {
  parallelism: "concepts/graphs",
  throughput: "performance",
  idempotent: "guides/workflows/effects",
  backpressure: "guides/streams/streams",
  shuffle: "guides/graphs/partitioning",
  "dead letter": "guides/streams/streams",
  saga: "guides/workflows/sagas",
  "exactly-once": "guides/streams/streams",
  hyperparameter: "guides/learning/evaluation",
  pushdown: "concepts/queries",
  watermark: "concepts/event-time",
  backup: "guides/operations/backup",
};

const faults: string[] = [];
let browser: Browser;
let page: Page;

const url = (name: string) => pathToFileURL(join(SITE, name)).href;

before(async () => {
  browser = await launch();
  page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  page.on("pageerror", (error) => faults.push(`${page.url()}: ${error.message}`));
  await page.route(/^https?:/, (route) => {
    faults.push(`${page.url()} requests ${route.request().url()}`);
    return route.abort();
  });
  // The theme draws each diagram into a closed shadow root, which a test could not inspect.
  await page.addInitScript(() => {
    const attach = Element.prototype.attachShadow;
    Element.prototype.attachShadow = function () {
      return attach.call(this, { mode: "open" });
    };
  });
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(() => browser.close());

test("a search for a term of the field has its page among the first three results", async () => {
  await page.goto(url("index.html"));
  const input = page.locator(".md-search__input");
  const results = page.locator(".md-search-result__item > a:first-child");
  for (const [term, wanted] of Object.entries(SEARCHES)) {
    await input.fill(term);
    await input.press("End");
    await results.first().waitFor();
    const found = await results.evaluateAll((links: HTMLAnchorElement[]) => links.slice(0, 3).map((link) => link.href));
    if (!found.includes(url(`${wanted}.html`))) faults.push(`${term} finds ${found.join(", ")}`);
    await input.fill("");
    await input.press("End");
    await results.first().waitFor({ state: "detached" });
  }
});

test("every diagram is drawn and is legible on a phone", async () => {
  await page.setViewportSize(PHONE);
  const names = readdirSync(SITE, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".html"));
  let drawn = 0;
  for (const name of names) {
    const count = readFileSync(join(SITE, name), "utf8").split('class="mermaid"').length - 1;
    if (count === 0) continue;
    await page.goto(url(name));
    for (let index = 0; index < count; index++, drawn++) {
      const pixels = await page
        .locator(".mermaid svg")
        .nth(index)
        .evaluate(
          (svg: SVGSVGElement) =>
            (Number.parseFloat(getComputedStyle(svg).fontSize) * svg.clientWidth) / svg.viewBox.baseVal.width,
        );
      if (!(pixels >= SMALLEST_LEGIBLE_PIXELS))
        faults.push(`${name}: diagram ${index + 1} has text of ${pixels} pixels`);
    }
    const width = await page.evaluate(() => document.documentElement.scrollWidth);
    if (width > PHONE.width) faults.push(`${name} is ${width} pixels wide`);
  }
  assert.ok(drawn > 0);
});
