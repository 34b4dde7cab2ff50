import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { count, plural, sentence } from "./format";
import { Alert, Figures, Table } from "./parts";
import type { Outcome, Wait } from "./present";
import { act, ask, type Parameters } from "./source";

export const ACTIONS = {
  signal: { title: "Signal", effect: "This sends a value to the graph. A signal cannot be withdrawn." },
  retry: {
    title: "Retry",
    effect: "Tasks that are waiting for a retry start immediately. A failed graph runs its failed tasks again.",
  },
  pause: { title: "Pause", effect: "No further task is dispatched until the graph is resumed." },
  resume: { title: "Resume", effect: "A paused graph continues." },
  reassign: {
    title: "Reassign",
    effect: "This changes the pool, the priority or the weight. An empty field keeps its value.",
  },
  accept: { title: "Accept changed code", effect: "The graph continues with the code that the workers have now." },
  cancel: { title: "Cancel", effect: "The graph cleans up and ends. This cannot be undone." },
};

export type Action = keyof typeof ACTIONS;

/** As in `ActionRequest`. */
const GRAPHS_A_REQUEST = 100;
const ROWS = 100;

const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

interface Report {
  dryRun: boolean;
  total: number;
  entries: Outcome[];
}

/** Acts on one graph, or on the matches of a filter. Those get a dry run first, and only the graphs that it showed are changed. */
export function ActionDialog(props: {
  action: Action;
  target: string | Parameters;
  waits: Wait[];
  onClose: () => void;
}) {
  const { action, target } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const [report, setReport] = useState<Report | undefined>(undefined);
  const [problem, setProblem] = useState("");
  const [isBusy, setBusy] = useState(false);
  // A signal that is sent again after a lost answer must count once.
  const [idempotencyKey, setKey] = useState(randomKey);
  useLayoutEffect(() => dialog.current?.showModal(), []);

  const isOne = typeof target === "string";
  const accepted = (report?.entries ?? []).filter((each) => each.outcome === "ACCEPTED").map((each) => each.graph);
  const dryRun = !isOne && !(report?.dryRun && report.entries.length === report.total);

  async function run(fields: Record<string, unknown>) {
    const graphs = isOne ? [target] : dryRun ? (await ask("matches", target)).graphs : accepted;
    const entries: Outcome[] = [];
    const show = () => isOne || setReport({ dryRun, total: graphs.length, entries });
    show();
    for (let from = 0; from < graphs.length && dialog.current?.open; from += GRAPHS_A_REQUEST) {
      entries.push(...(await act({ action, dryRun, fields, graphs: graphs.slice(from, from + GRAPHS_A_REQUEST) })));
      show();
    }
    if (isOne) {
      entries[0]?.outcome === "ACCEPTED" ? props.onClose() : setProblem(entries[0]?.reason ?? "");
    }
  }

  function onSubmit(event: SubmitEvent) {
    event.preventDefault();
    setProblem("");
    setBusy(true);
    run({ ...Object.fromEntries(new FormData(event.target as HTMLFormElement)), idempotencyKey })
      .catch((error: Error) => setProblem(error.message))
      .finally(() => setBusy(false));
  }

  function onEdit() {
    setReport(undefined);
    setKey(randomKey());
  }

  const isDone = report?.dryRun === false && !problem;
  return (
    <dialog ref={dialog} aria-labelledby="action" onClose={props.onClose}>
      <form class="form" onSubmit={onSubmit} onInput={onEdit}>
        <h2 id="action">
          {ACTIONS[action].title}: {isOne ? target : "all matches"}
        </h2>
        <p class="quiet">{ACTIONS[action].effect}</p>
        <fieldset disabled={isBusy || isDone}>
          <Fields action={action} waits={props.waits} />
        </fieldset>
        {report && <Outcomes {...report} />}
        {problem && <Alert>{sentence(problem)}</Alert>}
        <p class="tools">
          {!isDone && (
            <button type="submit" class="primary" disabled={isBusy || (!isOne && !dryRun && accepted.length === 0)}>
              {isOne ? "Confirm" : dryRun ? "Dry run" : `Confirm for ${plural(accepted.length, "graph")}`}
            </button>
          )}
          <button type="button" onClick={props.onClose}>
            {isBusy && !isOne ? "Stop" : "Close"}
          </button>
        </p>
      </form>
    </dialog>
  );
}

function Fields({ action, waits }: { action: Action; waits: Wait[] }) {
  const [name, setName] = useState(waits[0]?.signal ?? "");
  if (action === "signal") {
    return (
      <>
        <label>
          Name
          <input
            name="name"
            list="signals"
            value={name}
            onInput={(event) => setName(event.currentTarget.value)}
            required
          />
        </label>
        <datalist id="signals">
          {waits.map((wait) => (
            <option key={wait.task} value={wait.signal} />
          ))}
        </datalist>
        <label>
          Value (plain text for a string, JSON for other types)
          <textarea name="value" rows={3} />
        </label>
        <label>
          Type (needed if the graph is not yet waiting for the signal)
          <input name="type" placeholder={waits.find((wait) => wait.signal === name)?.type} />
        </label>
      </>
    );
  }
  return (
    <>
      {(action === "pause" || action === "cancel") && (
        <label>
          Reason
          <input name="reason" maxLength={200} />
        </label>
      )}
      {action === "reassign" && (
        <>
          <label>
            Pool
            <input name="pool" maxLength={64} />
          </label>
          <label>
            Priority (higher values run first)
            <input name="priority" type="number" />
          </label>
          <label>
            Weight
            <input name="weight" type="number" min={1} />
          </label>
        </>
      )}
      {action === "cancel" && (
        <label>
          <input type="checkbox" name="force" /> Stop immediately, without cleaning up
        </label>
      )}
    </>
  );
}

function Outcomes({ dryRun, total, entries }: Report) {
  const words = { REFUSED: "refused", ACCEPTED: dryRun ? "would change" : "changed", UNCHANGED: "unchanged" };
  const having = (outcome: string) => entries.filter((each) => each.outcome === outcome);
  return (
    <>
      <p role="status">
        {dryRun ? "The dry run has checked" : "The action has processed"} {count(entries.length)} of{" "}
        {plural(total, "graph")}.{dryRun && " Nothing was changed. Your permissions are checked when you confirm."}
      </p>
      <Figures
        figures={Object.fromEntries(
          Object.entries(words).map(([outcome, word]) => [word, count(having(outcome).length)]),
        )}
      />
      <Table
        title={entries.length > ROWS ? `The first ${ROWS}` : "By graph"}
        rows={Object.keys(words).flatMap(having).slice(0, ROWS)}
        columns={[
          ["graph", (each) => each.graph],
          ["outcome", (each) => words[each.outcome]],
          ["detail", (each) => (each.outcome === "ACCEPTED" ? `${dryRun ? "is" : "was"} ${each.reason}` : each.reason)],
        ]}
      />
    </>
  );
}
