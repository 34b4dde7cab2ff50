/** What the server answers, and a report carries. Times are microseconds unless their names say otherwise. */

import type { Activity, Found, Log, NamedTask, RunningTasks, Stream, ValueSection, Visitor } from "./present";

/** In the order of `Phase` in the core. */
export const PHASES = ["recorded", "failed", "cancelled", "skipped", "dispatched", "waiting"] as const;

export interface Counts {
  graph: string;
  state: string;
  tasks: number;
  recorded: number;
  dispatched: number;
  failed: number;
  recomputed: number;
  attemptsLost: number;
  epoch: number;
  message?: string;
}

export interface QueryLabel {
  id: string;
  step: string;
  text: string;
}

/** What the tasks of a group have done. `counted` of them have told their rows. */
export type GroupWork = Record<"tasks" | "counted" | "rows" | "bytes" | "runMicros" | "longestMicros", number>;

export interface Run {
  graph: string;
  first: number;
  last: number;
  submittedMillis: number;
  owner?: string;
  program?: string;
  query?: QueryLabel;
  /** The stream of which the graph is a round. */
  stream?: string;
  behind?: boolean;
  damage?: string;
  hasImages?: boolean;
  /** In a report, the only moments that there are. */
  stops?: number[];
}

export interface Group {
  name: string;
  firstTask: number;
  depth: number;
  counts: number[];
  /** What it does, if it is a stage of a query. */
  plan?: string;
}

export interface Edge {
  from: number;
  to: number;
}

export interface Moment extends Counts {
  condition: string;
  at: number;
  storedMillis: number;
  groups: Group[];
  flows: Edge[];
}

export interface Timeline {
  lengthMicros: number;
  /** That of a worker's transfers is below 0. */
  lanes: { node: string; lane: number }[];
  /** Eight numbers each: lane, start, end, first task, its group, count, event, wait of the first task. */
  bars: number[];
  transfers: Transfer[];
  marks: { micros: number; event: number; text: string }[];
  markCount: number;
}

export interface Transfer {
  lane: number;
  from: number;
  to: number;
  millis: number;
  way: "FETCH" | "LOAD" | "STORE";
  task: number;
  bytes: number;
}

export type Gauge = "busySlots" | "cpuPercent" | "heapBytes" | "resultBytes" | "spilledBytes";

export interface Load {
  fromMillis: number;
  nodes: ({ node: string; millis: number[] } & Record<Gauge, number[]>)[];
  traffic: { from: string; to: string; bytes: number }[];
}

export interface Forecast {
  realWorkers: number;
  realSlots: number;
  realSeconds: number;
  simulatedSeconds: number;
  errorPercent: number;
  lives: number;
  workers: number;
  slots: number;
  predictedSeconds: number;
  lowerBoundSeconds: number;
  predictedBytesMoved: number;
  predictedPeakBytes: number;
}

export interface NodeView {
  node: string;
  millis: number;
  unreachable: string[];
  settings: { key: string; value: string; origin: string }[];
}

export interface Operation {
  operation: string;
  tasks: number;
  runMicros: number;
  longestMicros: number;
  queuedMicros: number;
  resultBytes: number;
}

export interface Profile extends Counts {
  wallMicros: number;
  runMicros: number;
  idleMicros: number;
  movedBytes: number;
  criticalPath: {
    tasks: number;
    runMicros: number;
    longest: { key: string; operation: string; worker: string; runMicros: number }[];
  };
  operations: Operation[];
  workers: {
    worker: string;
    node: string;
    slots: number;
    tasks: number;
    runMicros: number;
    idleMicros: number;
    receivedBytes: number;
  }[];
  twiceAsFast: { operation: string; pathMicros: number }[];
  notes: string[];
}

export interface Failures {
  causes: {
    tasks: number;
    operation: string;
    type: string;
    message: string;
    place: string;
    keys: string[];
    nodes: Record<string, number>;
  }[];
  causeCount: number;
  cancelled: number;
  skipped: number;
  lostWorkers: string[];
}

export interface Thrown {
  type: string;
  message: string;
  /** Each `class|method|file|line`. */
  stack: string[];
  causes: Thrown[];
}

export interface Attempt {
  attempt: number;
  reason: string;
  worker: string;
  node: string;
  event: number;
  end: string;
  detail: string;
  candidates: {
    worker: string;
    node: string;
    slots: number;
    inFlight: number;
    lacks: string[];
    hasRoom: boolean;
    score?: number;
  }[];
}

export interface Explanation {
  task: number;
  key: string;
  operation: string;
  state: string;
  reason: string;
  strategy: string;
  restrictions: string;
  waitMicros: number;
  runMicros: number;
  recordedEvent: number;
  attempts: Attempt[];
  inputCount: number;
  inputs: { task: number; key: string; worker: string; state: string }[];
  chain: { task: number; key: string; worker: string; runMicros: number; cause: string; gapMicros: number }[];
  notes: string[];
  failure?: Thrown;
}

export interface Node {
  address: string;
  roles: string[];
  state: string;
  version: string;
  slots: number;
  busySlots?: number;
  resultBytes?: number;
  spilledBytes?: number;
  heapBytes?: number;
  heapLimitBytes?: number;
  heartbeatAgeMillis?: number;
}

/** What comes again whenever it changes. */
export interface Pushed {
  graphs: Found;
  streams: { streams: Stream[] };
  running: RunningTasks;
  activity: Activity;
  log: Log;
  nodes: { nodes: Node[] };
  pools: {
    pools: ({ pool: string; ordering: string } & Record<
      "weight" | "reservedSlots" | "slots" | "share" | "queuedGraphs",
      number
    >)[];
    stepMillis: number;
    history: { pool: string; firstMillis: number; slots: number[] }[];
  };
  cluster: { views: NodeView[]; changes: { millis: number; node: string; member: string; what: string }[] };
  version: { version: number };
  images: { images: { name: string; data: string }[] };
}

export interface Answers {
  run: Run;
  moment: Moment;
  tasks: { total: number; tasks: { task: number; key: string; depth: number }[]; edges: Edge[]; hasAllEdges: boolean };
  phases: { phases: string };
  timeline: Timeline;
  events: {
    events: { number: number; type: string; storedMillis: number }[];
    details: { fields: string; taskCount: number; tasks: NamedTask[] }[];
  };
  plan: { groups: GroupWork[] };
  visitor: Visitor;
  values: { sections: ValueSection[] };
  matches: { graphs: string[] };
  profile: Profile;
  failures: Failures;
  task: Explanation;
  load: Load;
  forecast: Forecast | { refused: string };
}
