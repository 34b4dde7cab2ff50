/** Where answers come from: the server, or the report that this page is. */

import type { Answers } from "./answers";

export type Parameters = Record<string, string | number | undefined>;

/** A question without an answer; a passing one is worth asking again. */
export class Trouble extends Error {
  constructor(
    message: string,
    readonly passes: boolean,
  ) {
    super(message);
  }
}

const carried = document.getElementById("answers")?.textContent ?? "";

export const isReport = carried !== "";

const report: Promise<Record<string, unknown>> = isReport ? unpack(carried) : Promise.resolve({});

function unpack(base64: string) {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
}

export function given(parameters: Parameters): string[][] {
  return Object.entries(parameters).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
}

export function ask<Q extends keyof Answers>(question: Q, parameters: Parameters): Promise<Answers[Q]> {
  return (isReport ? lookUp(question, parameters) : request(question, parameters)) as Promise<Answers[Q]>;
}

/** By the key that `Query` makes. */
async function lookUp(question: string, parameters: Parameters): Promise<unknown> {
  const words = given({ ...parameters, graph: undefined }).map(([name, value]) => ` ${name}=${value}`);
  const answer = (await report)[question + words.sort().join("")];
  if (answer === undefined) {
    throw new Trouble("This report does not have it. “akkord console” shows all of a graph.", false);
  }
  return answer;
}

async function request(question: string, parameters: Parameters): Promise<unknown> {
  const key = new URLSearchParams(location.search).get("key") ?? "";
  const response = await fetch(`api/${question}?${new URLSearchParams(given({ ...parameters, key }))}`).catch(() => {
    throw new Trouble("the console, or its cluster, does not answer", true);
  });
  if (!response.ok) {
    throw new Trouble((await response.text()).trim(), response.status === 503);
  }
  return response.json();
}
