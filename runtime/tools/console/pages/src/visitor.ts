import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Visitor } from "./present";

/** The default is the reader of a report. */
export const VisitorContext = createContext<Visitor>({ live: false, hasFullAccess: false });

export function useVisitor(): Visitor {
  return useContext(VisitorContext);
}
