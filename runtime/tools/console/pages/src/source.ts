/** Where answers come from: the server, or the report that this page is. */

import type { Answers, Pushed } from "./answers";
import { token } from "./credentials";
import type { Outcome } from "./present";

export type Parameters = Record<string, string | number | undefined>;

/** A question without an answer; a passing one is worth asking again. */
export class Trouble extends Error {
  readonly passes: boolean;

  constructor(message: string, passes: boolean) {
    super(message);
    this.passes = passes;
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
  return (isReport ? lookUp(question, parameters) : request(question, parameters).then(json)) as Promise<Answers[Q]>;
}

/** By the key that `Query` makes. */
async function lookUp(question: string, parameters: Parameters): Promise<unknown> {
  const words = given({ ...parameters, graph: undefined }).map(([name, value]) => ` ${name}=${value}`);
  const answer = (await report)[question + words.sort().join("")];
  if (answer === undefined) {
    throw new Trouble("This report does not include this data. Use “akkord console” to see the entire graph.", false);
  }
  return answer;
}

const SILENT = new Trouble("the console or its cluster does not answer", true);

function url(question: string, parameters: Parameters): string {
  const key = new URLSearchParams(location.search).get("key") ?? "";
  return `api/${question}?${new URLSearchParams(given({ ...parameters, key }))}`;
}

const RECONNECT_MILLIS = 1000;

/** Hands over each new answer until the function that it returns is called. `EventSource` could not send the token. */
export function listen<Q extends keyof Pushed>(
  question: Q,
  parameters: Parameters,
  each: (news: Pushed[Q] | Trouble) => void,
): () => void {
  const end = new AbortController();
  async function connect() {
    try {
      for await (const event of events(await request(question, parameters, { signal: end.signal }))) {
        const start = event.indexOf("data: ");
        if (start >= 0 && !end.signal.aborted) {
          const data = JSON.parse(event.slice(start + "data: ".length));
          each(event.startsWith("event: trouble") ? new Trouble(data.message, data.status === 503) : data);
        }
      }
    } catch (error) {
      if (end.signal.aborted) {
        return;
      }
      const trouble = error instanceof Trouble ? error : SILENT;
      each(trouble);
      if (!trouble.passes) {
        return;
      }
    }
    setTimeout(connect, RECONNECT_MILLIS);
  }
  connect();
  return () => end.abort();
}

async function* events(response: Response): AsyncGenerator<string> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let read = await reader?.read(); read && !read.done; read = await reader?.read()) {
    const parts = (rest + read.value).split("\n\n");
    rest = parts.pop() ?? "";
    yield* parts;
  }
}

export function checkToken(candidate: string): Promise<unknown> {
  return request("visitor", {}, {}, candidate);
}

export async function act(body: {
  action: string;
  graphs: string[];
  dryRun: boolean;
  fields: object;
}): Promise<Outcome[]> {
  const init = { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
  return (await request("act", {}, init).then(json)).entries;
}

function json(response: Response) {
  return response.json();
}

async function request(
  question: string,
  parameters: Parameters,
  init: RequestInit = {},
  bearer = token(),
): Promise<Response> {
  const headers = { ...init.headers, ...(bearer === null ? {} : { Authorization: `Bearer ${bearer}` }) };
  const response = await fetch(url(question, parameters), { ...init, headers, cache: "no-store" }).catch(() => {
    throw SILENT;
  });
  if (!response.ok) {
    throw new Trouble((await response.text()).trim(), response.status >= 502);
  }
  return response;
}
