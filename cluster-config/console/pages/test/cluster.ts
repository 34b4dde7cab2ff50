/** Akkord's processes, by the launcher of a checkout that is built. */

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

const LAUNCHER = resolve("../../../akkord");

/** Markup, unless the pictures of the manual are made. */
export const ODD_TEXT = process.env.SCREENSHOTS ? "reading-" : "<img src=x onerror=alert(1)></script>";

const env = { ...process.env, ODD_TEXT, AKKORD_NO_BUILD: "1", AKKORD_JAVA_OPTS: "-XX:TieredStopAtLevel=1" };
const started: ChildProcess[] = [];

export const directory = mkdtempSync(join(tmpdir(), "akkord-console-"));

export async function akkord(...words: string[]): Promise<string> {
  return (await promisify(execFile)(LAUNCHER, words, { env })).stdout;
}

export const classes = join(directory, "classes");

export async function compile(): Promise<void> {
  await promisify(execFile)("javac", [
    "-proc:none",
    "-cp",
    (await akkord("classpath")).trim(),
    "-d",
    classes,
    "test/Readings.java",
  ]);
}

export function program(cluster: string, ...words: string[]): Promise<unknown> {
  return akkord("classpath").then((libraries) =>
    promisify(execFile)(
      "java",
      ["-XX:TieredStopAtLevel=1", "-cp", `${classes}:${libraries.trim()}`, "Readings", ...words],
      { env: { ...env, AKKORD_CLUSTER: cluster } },
    ),
  );
}

export interface Running {
  address: string;
  end(signal: NodeJS.Signals): Promise<unknown>;
}

/** A node or a console, once it has said where it is. */
export async function start(...words: string[]): Promise<Running> {
  const child = spawn(LAUNCHER, words, { env, stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(child, "exit");
  started.push(child);
  for await (const line of createInterface(child.stdout)) {
    return { address: JSON.parse(line).address, end: (signal) => (child.kill(signal) ? ended : Promise.resolve()) };
  }
  throw new Error(`akkord ${words.join(" ")} has ended with ${await ended}`);
}

export function endAll(): void {
  for (const child of started) {
    child.kill("SIGKILL");
  }
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
}
