import type { Address } from "./address";
import type { Moment, Run } from "./answers";
import type { Activity } from "./present";
import { isReport, type Parameters } from "./source";

/** What each page of a graph is given. */
export interface View {
  address: Address;
  run: Run;
  /** Where the slider stands. */
  moment: Moment;
  /** What the graph does now, if the pages follow a running cluster. */
  activity?: Activity;
}

/** For analyses, which a report has only of the last moment. */
export function analysed({ run, moment }: View): Parameters {
  return { graph: run.graph, at: isReport ? undefined : moment.at };
}
