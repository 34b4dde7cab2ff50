import { duration, instant } from "../format";
import { Await, Restricted, Table, TaskLink } from "../parts";
import { usePushed } from "../usePushed";
import type { View } from "../view";
import { SilentWorkers } from "./Running";

/** A slash before `0x` belongs to the name of a hidden class. */
const LOADER_AND_MODULE = /^[^(]*\/(?!0x)/;

/** The log of the graph, or the log and the stack of one task. */
export function Log({ run, task }: View & { task?: number }) {
  return (
    <Restricted what="logs and stack traces">
      <Lines graph={run.graph} task={task} />
    </Restricted>
  );
}

function Lines({ graph, task }: { graph: string; task?: number }) {
  const asked = usePushed("log", { graph, task });
  return (
    <Await asked={asked}>
      {(log) => (
        <>
          <SilentWorkers tasks={log} />
          {log.running
            .filter((each) => each.stack)
            .map((each) => (
              <div key={each.node}>
                <h2>
                  Stack on {each.node}, after {duration(1000 * each.ageMillis)} of attempt {each.try}
                </h2>
                <pre>{each.stack?.map((frame) => `at ${frame.replace(LOADER_AND_MODULE, "")}`).join("\n")}</pre>
              </div>
            ))}
          <Table
            title="Log"
            rows={log.lines}
            columns={[
              ["time", (line) => <time>{instant(line.wallMillis)}</time>],
              ["task", (line) => <TaskLink name={line.key} task={line.task} />],
              [">try", (line) => line.try],
              ["line", (line) => <code>{line.text}</code>],
            ]}
          />
          {log.lines.length === 0 && (
            <p class="empty">There are no log lines. Workers keep only recent lines, and only in memory.</p>
          )}
        </>
      )}
    </Await>
  );
}
