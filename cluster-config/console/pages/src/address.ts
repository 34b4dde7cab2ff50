/** All that a reader has chosen stands behind the # of the address, so it can be bookmarked and sent. */

import { useEffect, useState } from "preact/hooks";
import { given, type Parameters } from "./source";

export type Address = Record<string, string | undefined>;

const CHANGED = "hashchange";

function read(): Address {
  return Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
}

export function useAddress(): Address {
  const [address, setAddress] = useState(read);
  useEffect(() => {
    const listener = () => setAddress(read());
    addEventListener(CHANGED, listener);
    listener();
    return () => removeEventListener(CHANGED, listener);
  }, []);
  return address;
}

export function href(parameters: Parameters): string {
  return `#${new URLSearchParams(given(parameters))}`;
}

/** Another page of the same graph, at the same moment. */
export function pageHref(page: string, parameters: Parameters = {}): string {
  const { graph, at } = read();
  return href({ graph, at, page, ...parameters });
}

/** Changes what is no step of its own for the browser's back button. */
export function adjust(parameters: Parameters): void {
  location.replace(href({ ...read(), ...parameters }));
}

export function wholeNumber(text: string | undefined): number | undefined {
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;
}
