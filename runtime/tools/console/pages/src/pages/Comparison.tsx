import type { Profile } from "../answers";
import { bytes, count, duration } from "../format";
import { Await, type Column, Table } from "../parts";
import { useAnswer } from "../useAnswer";

interface Row {
  name: string;
  one: number;
  other: number;
  text: (value: number) => string;
}

export function Comparison({ one, other }: { one: string; other: string }) {
  const first = useAnswer("profile", { graph: one });
  const second = useAnswer("profile", { graph: other });
  return (
    <>
      <h1>
        {one} and {other}
      </h1>
      <Await asked={first}>{(a) => <Await asked={second}>{(b) => <Differences one={a} other={b} />}</Await>}</Await>
    </>
  );
}

function Differences({ one, other }: { one: Profile; other: Profile }) {
  const row = (name: string, of: (profile: Profile) => number, text = duration): Row => ({
    name,
    one: of(one),
    other: of(other),
    text,
  });
  const ran = (name: string) => (profile: Profile) =>
    profile.operations.find((each) => each.operation === name)?.runMicros ?? 0;
  const names = new Set([...one.operations, ...other.operations].map((each) => each.operation));
  const columns: Column<Row>[] = [
    ["what", (each) => each.name],
    [`>${one.graph}`, (each) => each.text(each.one)],
    [`>${other.graph} `, (each) => each.text(each.other)],
    [">difference", (each) => (each.other < each.one ? "−" : "+") + each.text(Math.abs(each.other - each.one))],
  ];
  return (
    <>
      <Table
        title="Totals"
        columns={columns}
        rows={[
          row("took", (profile) => profile.wallMicros),
          row("critical path", (profile) => profile.criticalPath.runMicros),
          row("slots busy", (profile) => profile.runMicros),
          row("slots idle", (profile) => profile.idleMicros),
          row("moved between workers", (profile) => profile.movedBytes, bytes),
          row("tasks", (profile) => profile.tasks, count),
          row("failed", (profile) => profile.failed, count),
          row("workers", (profile) => profile.workers.length, count),
        ]}
      />
      <Table
        title="Run time by operation, the largest difference first"
        columns={columns}
        rows={[...names]
          .map((name) => row(name, ran(name)))
          .sort((a, b) => Math.abs(b.other - b.one) - Math.abs(a.other - a.one))}
      />
    </>
  );
}
