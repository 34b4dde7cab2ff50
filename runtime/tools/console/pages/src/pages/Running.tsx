import { href } from "../address";
import { count, duration, readable, shorten, sum } from "../format";
import { Alert, Await, type Column, Figures, Meter, Table } from "../parts";
import type { RunningTask, RunningTasks } from "../present";
import { usePushed } from "../usePushed";

export function Running() {
  const asked = usePushed("running");
  const nodes = usePushed("nodes");
  return (
    <>
      <h1>Running</h1>
      <Await asked={asked}>
        {(tasks) => (
          <>
            <Await asked={{ ...nodes, trouble: undefined }}>
              {(known) => (
                <Figures
                  figures={{
                    "running tasks": count(tasks.runningCount),
                    slots: count(sum(known.nodes.map((node) => node.slots))),
                    workers: count(known.nodes.filter((node) => node.slots > 0).length),
                  }}
                />
              )}
            </Await>
            <RunningTable tasks={tasks} withGraph />
            {tasks.runningCount === 0 && <p class="empty">No task occupies a slot now.</p>}
          </>
        )}
      </Await>
    </>
  );
}

export function SilentWorkers({ tasks }: { tasks: RunningTasks }) {
  return tasks.silentNodes.length === 0 ? null : (
    <Alert>These workers did not answer, so their tasks are missing: {tasks.silentNodes.join(", ")}.</Alert>
  );
}

export function RunningTable({ tasks, withGraph }: { tasks: RunningTasks; withGraph?: boolean }) {
  const { running, runningCount } = tasks;
  const oldest = Math.max(1, ...running.map((task) => task.ageMillis));
  const graphColumn: Column<RunningTask> = ["graph", ({ graph }) => <a href={href({ graph })}>{graph}</a>];
  return (
    <>
      <SilentWorkers tasks={tasks} />
      <Table
        title={runningCount > running.length ? `The oldest of ${count(runningCount)} running tasks` : "Running now"}
        rows={running}
        columns={[
          [
            "task",
            ({ graph, task, key }) => <a href={href({ graph, page: "task", task })}>{shorten(readable(key), 80)}</a>,
          ],
          ...(withGraph ? [graphColumn] : []),
          ["worker", (task) => task.node],
          [">try", (task) => count(task.try)],
          ["age", (task) => <Meter share={task.ageMillis / oldest} label={duration(1000 * task.ageMillis)} />],
        ]}
      />
    </>
  );
}
