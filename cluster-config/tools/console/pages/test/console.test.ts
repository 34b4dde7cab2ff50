/** The pages in Chromium, over one cluster that works, loses a worker and its coordinator, and ends. The tests build on each other. */

import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import axe from "axe-core";
import type { Browser, Page } from "playwright-core";
import type { Counts, Failures, Forecast, Profile, Timeline } from "../src/answers";
import { count, duration } from "../src/format";
import { barsOf, Gantt } from "../src/gantt";
import { launch } from "./browser";
import {
  akkord,
  classes,
  compile,
  directory,
  endAll,
  ODD_TEXT,
  program,
  type Running,
  start,
  startDemo,
} from "./cluster";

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

async function photograph(name: string) {
  if (SCREENSHOTS) {
    await page.screenshot({ path: join(SCREENSHOTS, `${name.toLowerCase().replace(" ", "-")}.png`) });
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
  await photograph(name);
  await page.setViewportSize({ width: 380, height: 700 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 380, `${name} is wider than a phone`);
  await page.setViewportSize({ width: 1200, height: 700 });
}

before(async () => {
  browser = await launch();
  page = await browser.newPage({ viewport: { width: 1200, height: 700 } });
  page.setDefaultTimeout(120_000);
  page.on("pageerror", (error) => faults.push(String(error)));
  page.on(
    "console",
    (line) =>
      line.type() === "error" &&
      !/status of (503|404)|ERR_EMPTY_RESPONSE/.test(line.text()) &&
      faults.push(line.text()),
  );
  page.on(
    "request",
    (request) => /^(http:\/\/127\.0\.0\.1:|file:|data:)/.test(request.url()) || faults.push(request.url()),
  );
  [coordinator] = await Promise.all([node("--role", "coordinator", "--port", "0", "--http", "0"), compile()]);
  [worker, server] = await Promise.all([startWorker(), start("console", "--cluster", coordinator.address, "--json")]);
  await program(coordinator.address, "Readings");
});

afterEach(() => assert.deepEqual(faults.splice(0), []));

after(async () => {
  await browser.close();
  await endAll();
});

test("a graph that runs is listed, and its overview has the numbers of its status", async () => {
  await page.goto(coordinator.console);
  await page.getByRole("link", { name: "readings" }).waitFor();
  await inspect("Graphs");
  await page.getByRole("link", { name: "Cluster" }).click();
  await page
    .getByRole("cell", { name: `${worker.address} has a lease` })
    .first()
    .waitFor();
  await page.getByRole("row", { name: "akkord.worker.slots 3 --slots" }).waitFor();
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
    program(coordinator.address, "Readings", "go"),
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
  await open("Workers");
  await page.getByRole("columnheader", { name: "processor" }).waitFor();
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
  await page.goto(`${server.address}#graph=yesterday`);
  await page.locator('h1 [data-state="COMPLETED"]').waitFor();
  const [answer] = await Promise.all([
    page.waitForResponse((response) => response.url().includes("api/timeline") && response.ok()),
    page.goto(`${server.address}#graph=yesterday&page=timeline`),
  ]);
  const timeline: Timeline = await answer.json();
  const bar = barsOf(timeline).reduce((one, other) => (other.to - other.from > one.to - one.from ? other : one));
  await page.getByRole("button", { name: "Zoom in" }).click();
  await page.waitForURL(/from=\d+&to=\d+/);
  await page.goto(`${server.address}#graph=yesterday&page=timeline&from=${bar.from + 5000}&to=${bar.from + 6000}`);
  const y = new Gantt(timeline, [], [], bar, 1).top(bar.lane) + 10;
  const chart = page.getByRole("img", { name: /over 1.0 ms/ }).and(page.locator('[aria-busy="false"]'));
  await chart.click({ position: { x: 600, y } });
  await shows("number", String(bar.task));
});

test("what if has the numbers of the simulator's command", async () => {
  await page.goto(`${server.address}#graph=yesterday&page=what-if`);
  await page.getByLabel("Workers").fill("4");
  const words = "simulate from-journal yesterday --workers 4 --directory".split(" ");
  const forecast = await printed<Forecast>(...words, directory);
  await shows("slots", "4 × 3");
  await shows("predicted", duration(1e6 * forecast.predictedSeconds));
  await inspect("What if");
});

test("a report has all pages and the slider, and asks nobody", async () => {
  const file = join(directory, "report.html");
  await akkord("report", "readings", "--directory", directory, "--out", file);
  await page.goto("about:blank");
  await server.end("SIGTERM");
  await page.goto(`file://${file}`);
  for (const tab of [...PAGES, "What if"]) {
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

test("the demonstration prints the address of a console that shows its images while they are made", async () => {
  await page.goto(await startDemo());
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>(".gallery img")?.naturalWidth === 100);
  const first = await page.locator(".gallery img").first().getAttribute("alt");
  await page.locator(`.gallery img:first-child:not([alt="${first}"])`).waitFor();
  await photograph("Demo");
});
