/** The pages in Chromium, over one cluster that works, loses a worker and its coordinator, and ends. The tests build on each other. */

import assert from "node:assert/strict";
import { readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, afterEach, before, test } from "node:test";
import axe from "axe-core";
import type { Browser, Page } from "playwright-core";
import type { Counts, Failures, Forecast, Profile, Timeline } from "../src/answers.ts";
import { count, duration } from "../src/format.ts";
import { barsOf, Gantt, ticks } from "../src/gantt.ts";
import { launch } from "./browser.ts";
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
  TOKENS,
  users,
} from "./cluster.ts";

const PAGES = ["Overview", "Graph", "Timeline", "Workers", "Critical path", "Failures", "Journal"];

/** Where the pictures of the manual go, if they are wanted. */
const SCREENSHOTS = process.env.SCREENSHOTS;

/** How many workflows wait beside the one that is looked for. */
const WORKFLOWS = Number(process.env.WORKFLOWS ?? 200);

const faults: string[] = [];
let browser: Browser;
let page: Page;
let coordinator: Running;
let worker: Running;
let server: Running;

const node = (...words: string[]) => start("node", "--directory", ".", "--set", "akkord.allow-code=off", ...words);
const startCoordinator = (port: string) =>
  node("--role", "coordinator", "--port", port, "--http", "0", "--conf", users());
const startWorker = () =>
  node(
    "--role",
    "worker",
    "--slots",
    "3",
    "--classpath",
    classes,
    "--allow",
    "*",
    "--set",
    `akkord.files.allow=${directory}`,
    "--join",
    coordinator.address,
  );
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
  for (const name of ["tasks", "recorded", "dispatched", "epoch"] as const) {
    await shows(name, count(counts[name]));
  }
  const failed = Number(await figure("failed").textContent());
  await shows("skipped", count(counts.failed - failed));
}

async function photograph(name: string, folder = SCREENSHOTS) {
  if (folder) {
    await page.screenshot({ path: join(folder, `${name.toLowerCase().replace(" ", "-")}.png`) });
  }
}

async function inspect(name: string) {
  await settled();
  assert.equal(await page.locator("img").count(), 0);
  if (!(await page.evaluate(() => "axe" in window))) {
    await page.evaluate(axe.source);
  }
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    // The schemes differ only in their colours.
    const runOnly = colorScheme === "dark" ? ["color-contrast", "link-in-text-block"] : undefined;
    const found: axe.Result[] = await page.evaluate(
      `axe.run(${JSON.stringify({ runOnly, resultTypes: ["violations"] })}).then((all) => all.violations)`,
    );
    assert.deepEqual(
      found.map((each) => `${name}, ${colorScheme}: ${each.id} ${each.nodes[0]?.html}`),
      [],
    );
  }
  const cutOff = await page.$$eval(".scrolling:has(table)", (all) =>
    all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.ariaLabel),
  );
  assert.deepEqual(cutOff, [], `${name} has tables that are cut off`);
  await photograph(name);
  await page.setViewportSize({ width: 380, height: 700 });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 380, `${name} is wider than a phone`);
  await photograph(name, process.env.PHONE_SCREENSHOTS ?? "");
  await page.setViewportSize({ width: 1360, height: 850 });
}

const button = (name: string) => page.getByRole("button", { name, exact: true });
const link = (name: string) => page.getByRole("link", { name, exact: true });
const sees = (text: string | RegExp) => page.getByText(text).first().waitFor();
const isIn = (state: string) => page.locator(`h1 [data-state="${state}"]`).waitFor();

/** The coordinator's own console, without its key. */
const visit = (hash: string) => page.goto(new URL(`/#${hash}`, coordinator.console).href);

async function signIn(user: keyof typeof TOKENS) {
  await page.getByLabel("Token").fill(TOKENS[user]);
  await button("Sign in").click();
  await button("Sign out").waitFor();
}

async function dryRun(search: string, action: string) {
  await visit(`search=${search}`);
  await page.getByLabel("Act on all matches").selectOption(action);
  await button("Dry run").click();
}

before(async () => {
  browser = await launch();
  page = await browser.newPage({ viewport: { width: 1360, height: 850 } });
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
  [coordinator] = await Promise.all([startCoordinator("0"), compile()]);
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

  await page.getByRole("link", { name: "Cluster" }).click();
  await page
    .getByRole("cell", { name: `${worker.address} has a lease` })
    .first()
    .waitFor();
  await page.getByRole("row", { name: "akkord.worker.slots 3 --slots" }).waitFor();
  await inspect("Cluster");
  await page.goto(`${server.address}#graph=readings`);
  await shows("recorded", "22");
  await shows("failed", "2");
  await isIn("WAITING");
  await showsCounts(await printed("status", "readings", "--cluster", coordinator.address));
});

test("a page says that the cluster is gone, and goes on by itself when it is back", async () => {
  await Promise.all([worker.end("SIGKILL"), coordinator.end("SIGKILL")]);
  await page.getByText("This page reconnects automatically").first().waitFor();
  coordinator = await startCoordinator(coordinator.address.replace(/.*:/, ""));
  await Promise.all([
    startWorker().then((next) => {
      worker = next;
    }),
    program(coordinator.address, "Readings", directory, String(WORKFLOWS)),
  ]);
  await page.locator('h1 [data-state="FAILED"]').waitFor();
  await page.getByText("This page reconnects automatically").first().waitFor({ state: "hidden" });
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

test("an operator signs in, and pages through all graphs", async () => {
  await visit("");
  await inspect("Sign in");
  await signIn("olga");
  await button(`WAITING ${count(WORKFLOWS)}`).waitFor();
  await button("RETRYING 1").waitFor();
  await inspect("Graphs");
  await link("Next page").click();
  await link("order-of-ada").waitFor({ state: "hidden" });
  assert.equal(await page.locator("tbody tr").count(), 50);
  await button("FAILED 1").click();
  await sees("34 of 41, 2 failed, 5 skipped");
});

test("an action on all matches changes nothing until its dry run is confirmed", async () => {
  const matches = Array.from({ length: WORKFLOWS }, (_, number) => `${number}`).filter((id) =>
    id.startsWith("19"),
  ).length;
  await dryRun("order-19", "pause");
  await shows("would change", count(matches));
  await inspect("Dry run");
  assert.doesNotMatch(readFileSync(join(directory, "audit.jsonl"), "utf8"), /"action":"pause"/);
  await button(`Confirm for ${count(matches)} graphs`).click();
  await shows("changed", count(matches));
  await button("Close").click();
  await button(`PAUSED ${count(matches)}`).waitFor();
});

test("an operator changes the priority of a waiting graph", async () => {
  await visit("graph=order-7");
  await button("Reassign").click();
  await page.getByLabel("Priority").fill("5");
  await inspect("Reassign");
  await button("Confirm").click();
  await sees("priority 5, weight 1");
});

test("a viewer is refused each action", async () => {
  await button("Sign out").click();
  await signIn("vic");
  const actions = { Signal: "order-7", Pause: "order-7", Cancel: "order-7", Resume: "order-19", Retry: "order-of-ada" };
  for (const [action, graph] of Object.entries(actions)) {
    await visit(`graph=${graph}`);
    await button(action).click();
    await button("Confirm").click();
    await sees(/vic may not .* needs the role submitter/);
    await button("Close").click();
  }
  await dryRun("order-of-ada", "accept");
  await button("Confirm for 1 graph").click();
  await sees("vic may not accept changed code for order-of-ada");
  await button("Close").click();
  await button("Sign out").click();
  await signIn("olga");
});

test("an operator finds a workflow, sees why it retries, retries it, signals it and reads its result", async () => {
  await link("Graphs").click();
  // The page that is left has a search field too, but only one match.
  await link("Next page").waitFor();
  await page.getByLabel("Search").fill("OF-ADA");
  await sees(/^1 found/);
  await link("order-of-ada").click();
  await isIn("RETRYING");
  await page
    .getByRole("row", { name: `1 of 24 java.net.ConnectException: the bank does not answer for ${ODD_TEXT}ada` })
    .waitFor();
  await inspect("Retrying");
  await open("Log");
  await sees(`Charging 1999 cents to ${ODD_TEXT}ada`);
  await inspect("Log");
  await open("Overview");
  writeFileSync(join(directory, "bank"), "");
  await button("Retry").click();
  await button("Confirm").click();
  await page.getByRole("cell", { name: 'for the signal "approval"' }).waitFor();
  await button("Signal").click();
  await page.getByRole("textbox", { name: "Value" }).fill(`${ODD_TEXT}olga`);
  await inspect("Signal");
  await button("Confirm").click();
  await isIn("COMPLETED");
  await open("Values");
  await sees(
    `Receipt {approvedBy: "${ODD_TEXT}olga", order: Order {cents: 1999, customer: "${ODD_TEXT}ada"}, payment: 9007199254740993}`,
  );
  await inspect("Values");
  const trail = readFileSync(join(directory, "audit.jsonl"), "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  assert.deepEqual(
    trail
      .filter((line) => line.user && line.target === "order-of-ada")
      .map((line) => `${line.user} ${line.action}${line.refused ? " refused" : ""}`),
    ["vic retry-task refused", "vic accept-code refused", "olga retry-task", "olga signal"],
  );
});

test("a running task is shown with its worker, its stack and its log, and can be cancelled", async () => {
  await link("Running").click();
  await page.getByRole("row", { name: `nightly-export ${worker.address}` }).waitFor();
  await inspect("Running");
  await link("Orders.export#0").click();
  await sees("at Orders.export(Orders.java");
  await sees("Exporting the catalogue");
  await photograph("Stack");
  await button("Cancel").click();
  await button("Confirm").click();
  await isIn("CANCELLED");
});

test("a query is one row, and its plan has the real numbers of rows", async () => {
  await link("Queries").click();
  await sees(/^1 found/);
  await page.getByRole("link", { name: "select shop, sum(cents) as revenue from" }).click();
  await page.waitForFunction(() =>
    [...document.querySelectorAll(".stage")].at(-1)?.textContent?.includes("rows out3bytes"),
  );
  await inspect("Query");
});

test("a stream is one row, and its page has rate, lag and watermark over time", async () => {
  await link("Streams").click();
  await sees(/^1 stream/);
  await inspect("Streams");
  await link("clicks").click();
  await isIn("RUNNING");
  for (const name of [/^Records per second, now [1-9]/, /^Lag/, /^Watermark/]) {
    await page.getByRole("img", { name }).waitFor();
  }
  await inspect("Stream");
});

test("the time axis has round labels", () => {
  const labels = (from: number, to: number, least: number) => ticks({ from, to }, least).map(([, label]) => label);
  assert.deepEqual(labels(0, 130e6, 25e6), ["0", "30 s", "1 min", "1 min 30 s", "2 min"]);
  assert.deepEqual(labels(0, 1.6e6, 0.3e6), ["0", "500 ms", "1 s", "1.5 s"]);
  assert.deepEqual(labels(90e6, 90e6 + 250, 100), ["1 min 30 s", "+100 µs", "+200 µs"]);
});

test("a closed journal has the numbers of the commands, and the slider those of a replay", async () => {
  await page.goto("about:blank");
  await Promise.all([server.end("SIGTERM"), worker.end("SIGKILL"), coordinator.end("SIGKILL")]);
  server = await start("console", "--directory", directory, "--json");
  await page.goto(`${server.address}#page=streams&stream=clicks`);
  await figure("read").getByText(/[1-9]/).waitFor();
  await page.goto(`${server.address}#graph=readings&page=path`);
  const profile = await printed<Profile>("explain", "readings", "--directory", directory);
  await shows("critical path", duration(profile.criticalPath.runMicros));
  await open("Failures");
  await shows("skipped", count((await printed<Failures>("failures", "readings", "--directory", directory)).skipped));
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
  await settled();
  await photograph("Timeline");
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
    assert.equal(await page.getByText("does not include this data").count(), 0, tab);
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
