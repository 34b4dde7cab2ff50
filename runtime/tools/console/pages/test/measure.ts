/** Measures the pages over the closed journal of `Million.java`. The argument is a directory that keeps it for the next time. */

import assert from "node:assert/strict";
import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { launch } from "./browser.ts";
import { akkord, compile, directory, endAll, program, start } from "./cluster.ts";

const journal = process.argv[2] ?? directory;
const browser = await launch();
const page = await browser.newPage({ viewport: { width: 1200, height: 700 } });
page.setDefaultTimeout(300_000);

async function time(what: string, work: () => Promise<unknown>) {
  const began = performance.now();
  await work();
  console.log(`${what}: ${Math.round(performance.now() - began)} ms`);
}

function spread(what: string, millis: number[]) {
  const sorted = millis.toSorted((a, b) => a - b);
  const at = (share: number) => sorted[Math.floor(share * (sorted.length - 1))]?.toFixed(0);
  console.log(`${what}: median ${at(0.5)} ms, 95 % ${at(0.95)} ms, most ${at(1)} ms`);
}

/** The times between frames, while the wheel turns in each. */
function zoom(): Promise<number[]> {
  return page.locator("canvas").evaluate(async (canvas) => {
    const frames: number[] = [];
    for (let last = await new Promise(requestAnimationFrame); frames.length < 120;) {
      canvas.dispatchEvent(new WheelEvent("wheel", { deltaY: frames.length % 60 < 30 ? -1 : 1, clientX: 600 }));
      const now = await new Promise(requestAnimationFrame);
      frames.push(now - last);
      last = now;
    }
    return frames;
  });
}

try {
  if (!existsSync(join(journal, "journal"))) {
    await compile();
    await time("the graph", () => program("", "Million", journal));
  }
  const began = performance.now();
  const { address } = await start("console", "--directory", journal, "--json");
  console.log(`the console's start: ${Math.round(performance.now() - began)} ms`);
  const show = (tab: string, selector: string) =>
    time(tab, () =>
      page.goto(`${address}#graph=million&page=${tab}`).then(() => page.locator(selector).first().waitFor()),
    );
  await show("overview", ".progress");
  await time("the rest of the journal", () => page.locator('h1 [data-state="FAILED"]').waitFor());
  await page.goto("about:blank");
  await show("overview", ".figures");
  const last = Number(await page.getByRole("slider").getAttribute("max"));
  const moments: number[] = [];
  for (let stop = 1; stop <= 20; stop++) {
    const asked = performance.now();
    await fetch(address.replace("/?", `/api/moment?graph=million&at=${Math.ceil((last * stop) / 20)}&`));
    moments.push(performance.now() - asked);
  }
  spread(`a moment of ${last + 1}`, moments);
  await show("graph", ".task");
  await show("timeline", "canvas");
  spread("a frame while zooming", await zoom());
  await show("path", ".figures");
  await show("failures", "td a");
  assert.equal(await page.locator(".figures dd").first().textContent(), "50,000");
  await time("task", () =>
    page
      .locator("td a")
      .first()
      .click()
      .then(() => page.locator(".thrown").waitFor()),
  );
  assert.equal(await page.locator("img, b").count(), 0);
  const report = join(directory, "report.html");
  await time("report", () => akkord("report", "million", "--directory", journal, "--out", report));
  console.log(`its size: ${statSync(report).size} bytes`);
} finally {
  await browser.close();
  await endAll();
}
