import { pageHref } from "../address";
import type { Attempt, Explanation, Thrown } from "../answers";
import { count, duration, readable, sentence, word } from "../format";
import { Await, Figures, Notes, Restricted, State, Table, TaskLink } from "../parts";
import { isReport } from "../source";
import { useAnswer } from "../useAnswer";
import { analysed, type View } from "../view";
import { useVisitor } from "../visitor";
import { Log } from "./Log";
import { Values } from "./Values";

const NOT_THE_USERS = /^(java|javax|jdk|sun|com\.sun|akka|scala|io\.akkord\.(api|core|execution|actors))\./;

export function Task(view: View) {
  const name = view.address.task;
  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    location.assign(pageHref("task", { task: String(new FormData(event.target as HTMLFormElement).get("task")) }));
  }
  return (
    <>
      <form class="tools" onSubmit={onSubmit}>
        <input type="search" name="task" aria-label="Task" placeholder="key, output or number" required />
        <button type="submit">Explain</button>
      </form>
      {name === undefined ? (
        <p class="empty">Enter a task, or click one on another page.</p>
      ) : (
        <Named key={name} name={name} view={view} />
      )}
    </>
  );
}

function Named({ name, view }: { name: string; view: View }) {
  const asked = useAnswer("task", { ...analysed(view), task: name });
  return <Await asked={asked}>{(task) => <Explained task={task} view={view} />}</Await>;
}

/** For a shell, which must not take a key for code. */
function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

function Explained({ task, view }: { task: Explanation; view: View }) {
  const { live } = useVisitor();
  const runs = view.activity?.running.find((each) => each.task === task.task);
  const isRetrying = view.activity?.retrying.some((each) => each.task === task.task);
  const placed = task.attempts.findLast((attempt) => attempt.end === "COMPLETED") ?? task.attempts.at(-1);
  const times =
    task.recordedEvent > 0 ? { "waited for a slot": duration(task.waitMicros), ran: duration(task.runMicros) } : {};
  return (
    <>
      <h2>
        {readable(task.key)} <State state={isRetrying ? "RETRYING" : runs ? "RUNNING" : task.state} />
      </h2>
      <Figures
        figures={{ operation: readable(task.operation), number: task.task, inputs: count(task.inputCount), ...times }}
      />
      {task.reason && (
        <p class="message">{runs && !isRetrying ? `The task is running on ${runs.node}.` : sentence(task.reason)}</p>
      )}
      {task.restrictions && <p>The task requires {task.restrictions}.</p>}
      <p>
        <a href={pageHref("graph", { around: task.task })}>Show it in the graph</a>
      </p>
      {task.failure && (
        <>
          <h2>The last exception</h2>
          <Trace thrown={task.failure} />
        </>
      )}
      {!isReport && (
        <Restricted what={live ? "its log, stack and values" : "its values"}>
          {live && <Log {...view} task={task.task} />}
          <Values {...view} task={task.task} />
        </Restricted>
      )}
      <Table
        title="Attempts"
        rows={task.attempts}
        columns={[
          [">attempt", (attempt) => attempt.attempt],
          ["why", (attempt) => word(attempt.reason)],
          ["node", (attempt) => attempt.node],
          [">event", (attempt) => <a href={pageHref("journal", { at: attempt.event })}>{count(attempt.event)}</a>],
          ["end", (attempt) => word(attempt.end)],
          ["detail", (attempt) => attempt.detail],
        ]}
      />
      {placed && <Candidates attempt={placed} strategy={task.strategy} />}
      <Table
        title="Start time: the preceding tasks and what each waited for"
        rows={task.chain}
        columns={[
          ["task", (link) => <TaskLink name={link.key} task={link.task} />],
          [">ran", (link) => duration(link.runMicros)],
          ["waited for", (link) => word(link.cause)],
          [">gap", (link) => duration(link.gapMicros)],
        ]}
      />
      <Table
        title="Upstream tasks"
        rows={task.inputs}
        columns={[
          ["task", (input) => <TaskLink name={input.key} task={input.task} />],
          ["state", (input) => <State state={input.state} />],
          ["worker", (input) => input.worker],
        ]}
      />
      <h2>Rerun this task locally from a closed journal</h2>
      <pre>
        akkord rerun {quoted(view.run.graph)} --task {quoted(task.key)} --directory DIR --classpath JAR
      </pre>
      <Notes notes={task.notes} />
    </>
  );
}

function Candidates({ attempt, strategy }: { attempt: Attempt; strategy: string }) {
  return (
    <Table
      title={`Placement: the candidate workers, ranked by ${attempt.reason === "FIRST" ? word(strategy) : "least load"}`}
      rows={attempt.candidates}
      marked={(candidate) => candidate.worker === attempt.worker}
      columns={[
        ["node", (candidate) => candidate.node],
        [">slots", (candidate) => candidate.slots],
        [">tasks there", (candidate) => candidate.inFlight],
        [">score", (candidate) => candidate.score],
        [
          "remark",
          (candidate) =>
            candidate.worker === attempt.worker
              ? "chosen"
              : candidate.lacks.join(", ") || (candidate.hasRoom ? "" : "at capacity"),
        ],
      ]}
    />
  );
}

function frame(packed: string): string {
  const [type, method, file, line] = packed.split("|");
  return method === undefined ? packed : `at ${type}.${method}(${file}:${line})`;
}

/** The user's lines first; the whole on request. */
function Trace({ thrown }: { thrown: Thrown }) {
  const own = thrown.stack.filter((each) => !NOT_THE_USERS.test(each));
  return (
    <div class="thrown">
      <pre>
        <strong>{thrown.type}</strong>: {[thrown.message, ...own.map(frame)].join("\n  ")}
      </pre>
      {own.length < thrown.stack.length && (
        <details>
          <summary>All {thrown.stack.length} frames</summary>
          <pre>{thrown.stack.map(frame).join("\n")}</pre>
        </details>
      )}
      {thrown.causes.map((cause, index) => (
        <div key={index}>
          Caused by <Trace thrown={cause} />
        </div>
      ))}
    </div>
  );
}
