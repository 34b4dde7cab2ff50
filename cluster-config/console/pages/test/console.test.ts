/** The pages in Chromium, over one cluster that works, loses a worker and its coordinator, and ends. The tests build on each other. */

import assert from "node:assert/strict";
import { existsSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import axe from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import type { Counts, Failures, Profile } from "../src/answers";
import { count, duration } from "../src/format";
import { akkord, classes, compile, directory, endAll, ODD_TEXT, program, type Running, start } from "./cluster";

const PAGES = ["Overview", "Graph", "Timeline", "Workers", "Critical path", "Failures", "Journal"];

/** Where the pictures of the manual go, if they are wanted. */
const SCREENSHOTS = process.env.SCREENSHOTS;

const faults: string[] = [];
let browser: Browser;
let page: Page;
let coordinator: Running;
let worker: Running;
let server: Running;

const node = (...words: string[]) =>
  start("node", "--directory", directory, "--set", "akkord.allow-code=off", ...words);
const startWorker = () =>
  node("--role", "worker", "--slots", "3", "--classpath", classes, "--join", coordinator.address);
const printed = async <T>(...words: string[]): Promise<T> => JSON.parse(await akkord(...words, "--json"));
const figure = (name: string) => page.locator(`.figures dt:text-is("${name}") + dd`);
const shows = (name: string, value: string) =>
  figure(name)
    .and(page.getByText(value, { exact: true }))
    .waitFor();

async function settled() {
  await page.waitForFunction(() => document.querySelector("h1") && !document.querySelector("[aria-busy=true]"));
}

async function open(tab: string) {
  await page.getByRole("link", { name: tab, exact: true }).click();
  await page.locator(`[aria-current=page]:text-is("${tab}")`).waitFor();
  await settled();
}

async function showsCounts(counts: Counts) {
  for (const name of ["tasks", "recorded", "dispatched", "failed", "epoch"] as const) {
    await shows(name, count(counts[name]));
  }
}

async function inspect(name: string) {
  await settled();
  assert.equal(await page.locator("img").count(), 0);
  await page.evaluate(axe.source);
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    const found: axe.AxeResults = await page.evaluate("axe.run()");
    assert.deepEqual(
      found.violations.map((each) => `${name}, ${colorScheme}: ${each.id} ${each.nodes[0]?.html}`),
      [],
    );
  }
  if (SCREENSHOTS) {
    await page.screenshot({ path: join(SCREENSHOTS, `${name.toLowerCase().replace(" ", "-")}.png`) });
  }
  await page.setViewportSize({ width: 380, height: 700 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 380, `${name} is wider than a phone`);
  await page.setViewportSize({ width: 1200, height: 700 });
}

before(async () => {
  const executablePath = process.env.PATH?.split(delimiter)
    .map((folder) => join(folder, "chromium"))
    .find(existsSync);
  browser = await chromium.launch({ executablePath });
  page = await browser.newPage({ viewport: { width: 1200, height: 700 } });
  page.setDefaultTimeout(120_000);
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on(
    "console",
    (line) =>
      line.type() === "error" && !/status of 503|ERR_EMPTY_RESPONSE/.test(line.text()) && faults.push(line.text()),
  );
  page.on(
    "request",
    (request) => /^(http:\/\/127\.0\.0\.1:|file:|data:)/.test(request.url()) || faults.push(request.url()),
  );
  [coordinator] = await Promise.all([node("--role", "coordinator", "--port", "0"), compile()]);
  [worker, server] = await Promise.all([startWorker(), start("console", "--cluster", coordinator.address, "--json")]);
  await program(coordinator.address);
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(async () => {
  endAll();
  await browser.close();
});

test("a graph that runs is listed, and its overview has the numbers of its status", async () => {
  await page.goto(server.address);
  await page.getByRole("link", { name: "readings" }).waitFor();
  await inspect("Graphs");
  await page.getByRole("link", { name: "Cluster" }).click();
  await page.getByRole("cell", { name: worker.address }).waitFor();
  await inspect("Cluster");
  await page.goto(`${server.address}#graph=readings`);
  await shows("recorded", "22");
  await showsCounts(await printed("status", "readings", "--cluster", coordinator.address));
});

test("a page says that the cluster is gone, and goes on by itself when it is back", async () => {
  await Promise.all([worker.end("SIGKILL"), coordinator.end("SIGKILL")]);
  await page.getByText("This page goes on by itself").first().waitFor();
  coordinator = await node("--role", "coordinator", "--port", coordinator.address.replace(/.*:/, ""));
  await Promise.all([
    startWorker().then((next) => {
      worker = next;
    }),
    program(coordinator.address, "go"),
  ]);
  await page.locator('h1 [data-state="FAILED"]').waitFor();
  await page.getByText("This page goes on by itself").first().waitFor({ state: "hidden" });
  await showsCounts(await printed("status", "readings", "--cluster", coordinator.address));
});

test("each page is accessible, fits a phone, and shows markup as text", async () => {
  for (const tab of PAGES) {
    await open(tab);
    await inspect(tab);
  }
  await open("Failures");
  await page.getByRole("link", { name: `${ODD_TEXT}3` }).click();
  await page.getByText("at Readings.parse(Readings.java").first().waitFor();
  await inspect("Task");
  await page.goto(`${server.address}#one=yesterday&other=readings`);
  await page.getByRole("cell", { name: "Readings.load" }).waitFor();
  await inspect("Comparison");
});

test("a closed journal has the numbers of the commands, and the slider those of a replay", async () => {
  await page.goto("about:blank");
  await Promise.all([server.end("SIGTERM"), worker.end("SIGKILL"), coordinator.end("SIGKILL")]);
  server = await start("console", "--directory", directory, "--json");
  await page.goto(`${server.address}#graph=readings&page=path`);
  const profile = await printed<Profile>("explain", "readings", "--directory", directory);
  await shows("critical path", duration(profile.criticalPath.runMicros));
  await open("Failures");
  await shows(
    "do not run because of them",
    count((await printed<Failures>("failures", "readings", "--directory", directory)).skipped),
  );
  await open("Overview");
  await page.getByRole("slider").fill("10");
  await page.getByRole("slider").press("ArrowRight");
  await page.waitForURL(/at=12/);
  await showsCounts(await printed("journal", "replay", "readings", "--at", "12", "--directory", directory));
});

test("a click on the timeline leads to the task that ran there, and zooming stands in the address", async () => {
  await page.goto(`${server.address}#graph=yesterday&page=timeline`);
  await page.getByRole("button", { name: "Zoom in" }).click();
  await page.waitForURL(/from=\d+&to=\d+/);
  await page.goto(`${server.address}#graph=yesterday&page=timeline&from=0&to=1000`);
  await page.getByRole("img", { name: /over 1.0 ms/ }).click({ position: { x: 600, y: 40 } });
  await shows("operation", "Readings.load");
});

test("a report has all pages and the slider, and asks nobody", async () => {
  const file = join(directory, "report.html");
  await akkord("report", "readings", "--directory", directory, "--out", file);
  await page.goto("about:blank");
  await server.end("SIGTERM");
  await page.goto(`file://${file}`);
  for (const tab of PAGES) {
    await open(tab);
    assert.equal(await page.getByText("does not have it").count(), 0, tab);
  }
  await open("Failures");
  await page.getByRole("link", { name: `${ODD_TEXT}8` }).click();
  await shows("operation", "Readings.parse");
  await open("Overview");
  await page.getByRole("slider").press("Home");
  await shows("recorded", "0");
  assert.ok(statSync(file).size < 1_000_000);
});
