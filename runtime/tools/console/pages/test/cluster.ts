/** Akkord's processes, by the launcher of a checkout that is built. */

import { type ChildProcess, execFile, spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";

const LAUNCHER = process.env.LAUNCHER ?? resolve("../../../../akkord");

/** Markup, unless the pictures of the manual are made. */
export const ODD_TEXT = process.env.SCREENSHOTS ? "reading-" : "<img src=x onerror=alert(1)></script>";

/** These processes spend most of their short lives loading classes. */
const QUICK = [
  "-XX:TieredStopAtLevel=1",
  "-XX:+UseSerialGC",
  "-XX:MetaspaceSize=256m",
  "-XX:+UnlockDiagnosticVMOptions",
  "-XX:-BytecodeVerificationRemote",
];
const JAVA = process.env.AKKORD_JAVA_OPTS?.split(" ") ?? QUICK;
const env = { ...process.env, ODD_TEXT, AKKORD_NO_BUILD: "1", AKKORD_JAVA_OPTS: JAVA.join(" ") };
const started: ChildProcess[] = [];

/** Nodes and programs run in it, so that the pictures of the manual show relative paths. */
export const directory = mkdtempSync(join(tmpdir(), "akkord-console-"));

export async function akkord(...words: string[]): Promise<string> {
  return (await promisify(execFile)(LAUNCHER, words, { env })).stdout;
}

export const TOKENS = {
  olga: `olga:${randomBytes(32).toString("hex")}`,
  vic: `vic:${randomBytes(32).toString("hex")}`,
};

/** Writes the settings that list an operator and a viewer, as `akkord token` prints them, and returns the file. */
export function users(): string {
  const line = (name: keyof typeof TOKENS, right: string) =>
    `akkord.access.users.${name} { right = ${right}, tokens += "${createHash("sha256").update(TOKENS[name]).digest("hex")}" }`;
  const file = join(directory, "users.conf");
  writeFileSync(file, [line("olga", "operator"), line("vic", "viewer"), "akkord.access.unnamed = operator"].join("\n"));
  return file;
}

export const classes = join(directory, "classes");

export async function compile(): Promise<void> {
  await promisify(execFile)("javac", [
    ...QUICK.map((option) => `-J${option}`),
    "-proc:none",
    "-cp",
    (await akkord("classpath")).trim(),
    "-d",
    classes,
    "test/Million.java",
    "test/Orders.java",
    "test/Readings.java",
  ]);
}

/** A program sends its class path to the cluster, and these programs use none of the large native libraries. */
function withoutLargeJars(classPath: string): string {
  const jars = classPath.trim().split(":");
  return jars.filter((jar) => statSync(jar).size < 8_000_000).join(":");
}

/** The first word is its class. */
export function program(cluster: string, ...words: string[]): Promise<unknown> {
  return akkord("classpath").then((libraries) =>
    promisify(execFile)("java", [...JAVA, "-cp", `${classes}:${withoutLargeJars(libraries)}`, ...words], {
      env: { ...env, AKKORD_CLUSTER: cluster || undefined },
      cwd: directory,
    }),
  );
}

export interface Running {
  address: string;
  /** Of a coordinator with an HTTP port. */
  console: string;
  end(signal: NodeJS.Signals): Promise<unknown>;
}

/** A node or a console, once it has said where it is. */
export async function start(...words: string[]): Promise<Running> {
  const child = spawn(LAUNCHER, words, { env, cwd: directory, stdio: ["ignore", "pipe", "ignore"] });
  const ended = once(child, "exit");
  started.push(child);
  for await (const line of createInterface(child.stdout)) {
    return { ...JSON.parse(line), end: (signal) => (child.kill(signal) ? ended : Promise.resolve()) };
  }
  throw new Error(`akkord ${words.join(" ")} has ended with ${await ended}`);
}

/** The address of the console that the demonstration prints; it goes on until {@link endAll}. */
export async function startDemo(): Promise<string> {
  const child = spawn(LAUNCHER, ["demo", "--images", "20000"], {
    env,
    cwd: directory,
    stdio: ["ignore", "ignore", "pipe"],
  });
  started.push(child);
  let said = "";
  for await (const text of child.stderr.iterator({ destroyOnReturn: false })) {
    said += text;
    const address = /console (http\S+)\s/.exec(said)?.[1];
    if (address) {
      child.stderr.resume();
      return address;
    }
  }
  throw new Error(`akkord demo has ended with ${said}`);
}

export async function endAll(): Promise<void> {
  await Promise.all(started.map((child) => child.kill("SIGKILL") && once(child, "exit")));
  rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
}
