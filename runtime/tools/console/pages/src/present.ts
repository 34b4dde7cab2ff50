/** What the server says about the present, and what a report therefore does not have. */

import type { Counts, QueryLabel } from "./answers";

export interface Visitor {
  live: boolean;
  hasFullAccess: boolean;
  user?: string;
  right?: string;
}

export interface Listed extends Counts {
  condition: string;
  owner?: string;
  pool: string;
  priority: number;
  weight: number;
  submittedMillis?: number;
  endedMillis?: number;
  /** Those of `failed` that failed themselves. */
  failedTasks?: number;
  query?: QueryLabel;
}

export interface Found {
  graphs: Listed[];
  total: number;
  counts: Record<string, number>;
  next: string;
  unanswered: number;
}

export interface NamedTask {
  task: number;
  key: string;
}

export interface RunningTask extends NamedTask {
  graph: string;
  node: string;
  try: number;
  ageMillis: number;
  stack?: string[];
}

export interface RunningTasks {
  running: RunningTask[];
  runningCount: number;
  silentNodes: string[];
}

export interface Wait extends NamedTask {
  description: string;
  signal?: string;
  type?: string;
}

export interface Retry extends NamedTask {
  failedTries: number;
  maxTries: number;
  exception: string;
  sinceMillis: number;
  nextTryMillis?: number;
}

export interface Activity extends Listed, RunningTasks {
  retrying: Retry[];
  retryingCount: number;
  waiting: Wait[];
  waitingCount: number;
}

export interface Log extends RunningTasks {
  lines: (NamedTask & { node: string; try: number; wallMillis: number; text: string })[];
}

export interface StreamPoint {
  millis: number;
  rate: number;
  lag: number;
  watermark: string;
}

/** Its figures are missing if no round could be read. */
export interface Stream
  extends Partial<Record<"rate" | "lag" | "read" | "written" | "late" | "poison" | "stateBytes", number>> {
  name: string;
  state: string;
  watermark?: string;
  asOf?: string;
  message?: string;
  rounds: Listed[];
  points: StreamPoint[];
}

export interface ValueSection {
  title: string;
  hasMore: boolean;
  values: { name: string; text?: string; absent?: string }[];
}

export interface Outcome {
  graph: string;
  outcome: "ACCEPTED" | "UNCHANGED" | "REFUSED";
  reason: string;
}
