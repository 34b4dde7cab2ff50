import type { Gauge, Load } from "../answers";
import { Sparkline } from "../Chart";
import { bytes, count, duration, percent } from "../format";
import { Await, type Column, Figures, Notes, Table } from "../parts";
import { useAnswer } from "../useAnswer";
import { analysed, type View } from "../view";

const GAUGES: [heading: string, gauge: Gauge, text: (value: number) => string][] = [
  ["busy slots", "busySlots", count],
  ["processor", "cpuPercent", (value) => `${value} %`],
  ["heap", "heapBytes", bytes],
  ["results", "resultBytes", bytes],
  ["spilled", "spilledBytes", bytes],
];

export function Workers(view: View) {
  const isOpen = view.moment.at === view.run.last && !/COMPLETED|FAILED|CANCELLED/.test(view.moment.state);
  const load = useAnswer("load", analysed(view), { again: () => isOpen });
  return (
    <>
      <Work {...view} />
      <Await asked={load}>{(answer) => <Measured load={answer} />}</Await>
    </>
  );
}

function Measured({ load }: { load: Load }) {
  const millis = Math.max(1, ...load.nodes.map((node) => (node.millis.at(-1) ?? 0) - load.fromMillis));
  const columns = GAUGES.map(([heading, gauge, text]): Column<Load["nodes"][number]> => {
    const top = Math.max(1, ...load.nodes.flatMap((node) => node[gauge]));
    return [
      heading,
      (node) => (
        <Sparkline
          points={node[gauge].map((value, at) => [((node.millis[at] ?? 0) - load.fromMillis) / millis, value / top])}
          label={`up to ${text(Math.max(...node[gauge]))}`}
        />
      ),
    ];
  });
  return load.nodes.length === 0 ? (
    <p class="quiet">
      There are no measurements for this period. Nodes take a sample every 2 s and discard the oldest samples.
    </p>
  ) : (
    <>
      <Table
        title={`Node load during these ${duration(1000 * millis)}, across all graphs`}
        rows={load.nodes}
        columns={[["node", (node) => node.node], ...columns]}
      />
      <Table
        title="Bytes transferred between workers in this period"
        rows={load.traffic}
        columns={[
          ["from", (each) => each.from],
          ["to", (each) => each.to],
          [">bytes", (each) => bytes(each.bytes)],
        ]}
      />
    </>
  );
}

function Work(view: View) {
  const asked = useAnswer("profile", analysed(view));
  return (
    <Await asked={asked}>
      {(profile) => (
        <>
          <Figures
            figures={{
              "slots busy": duration(profile.runMicros),
              "slots idle": duration(profile.idleMicros),
              "moved, about": bytes(profile.movedBytes),
            }}
          />
          <Table
            title="Work for this graph"
            rows={profile.workers}
            columns={[
              ["node", (worker) => worker.node],
              ["worker", (worker) => worker.worker],
              [">slots", (worker) => worker.slots || ""],
              [">tasks", (worker) => count(worker.tasks)],
              [">ran", (worker) => duration(worker.runMicros)],
              [
                ">idle",
                (worker) => (worker.slots ? percent(worker.idleMicros, worker.idleMicros + worker.runMicros) : ""),
              ],
              [">received", (worker) => bytes(worker.receivedBytes)],
            ]}
          />
          <Notes notes={profile.notes} />
        </>
      )}
    </Await>
  );
}
