/** All that a reader has chosen stands behind the # of the address, so it can be bookmarked and sent. */

import { useEffect, useState } from "preact/hooks";
import { given, type Parameters } from "./source";

export type Address = Record<string, string | undefined>;

/** Browsers ignore a page that writes its address with each move of a slider. */
const WRITTEN_AFTER_MILLIS = 150;

const listeners = new Set<(address: Address) => void>();
let current = parse(location.hash);
let writing: ReturnType<typeof setTimeout> | undefined;

addEventListener("hashchange", () => change(location.hash));

function parse(hash: string): Address {
  return Object.fromEntries(new URLSearchParams(hash.slice(1)));
}

function change(hash: string): void {
  clearTimeout(writing);
  current = parse(hash);
  for (const listener of listeners) {
    listener(current);
  }
}

export function useAddress(): Address {
  const [address, setAddress] = useState(current);
  useEffect(() => {
    listeners.add(setAddress);
    setAddress(current);
    return () => {
      listeners.delete(setAddress);
    };
  }, []);
  return address;
}

export function href(parameters: Parameters): string {
  return `#${new URLSearchParams(given(parameters))}`;
}

/** Another page of the same graph, at the same moment. */
export function pageHref(page: string, parameters: Parameters = {}): string {
  const { graph, at } = current;
  return href({ graph, at, page, ...parameters });
}

/** Changes what is no step of its own for the browser's back button. */
export function adjust(parameters: Parameters): void {
  const hash = href({ ...current, ...parameters });
  change(hash);
  writing = setTimeout(() => history.replaceState(null, "", hash), WRITTEN_AFTER_MILLIS);
}

export function wholeNumber(text: string | undefined): number | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;
}
