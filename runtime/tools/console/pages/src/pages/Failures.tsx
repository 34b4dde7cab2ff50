import { pageHref, wholeNumber } from "../address";
import { count } from "../format";
import { Await, Figures, Table, TaskLink } from "../parts";
import { useAnswer } from "../useAnswer";
import { analysed, type View } from "../view";
import { Pending } from "./Pending";

/** As in `Analyses`. */
const CAUSES_A_PAGE = 50;

export function Failures(view: View) {
  const page = wholeNumber(view.address.causes) ?? 0;
  const asked = useAnswer("failures", { ...analysed(view), page: page || undefined });
  return (
    <Await asked={asked}>
      {(failures) => (
        <>
          <Figures
            figures={{
              causes: count(failures.causeCount),
              cancelled: count(failures.cancelled),
              skipped: count(failures.skipped),
            }}
          />
          {view.activity && view.activity.retryingCount > 0 && <Pending activity={view.activity} />}
          {failures.causeCount === 0 && <p class="empty">No task has failed permanently.</p>}
          {failures.lostWorkers.length > 0 && (
            <p>Attempts were lost with the workers at {failures.lostWorkers.join(", ")}.</p>
          )}
          <Table
            title="By cause, the most frequent first"
            rows={failures.causes}
            columns={[
              [">tasks", (cause) => count(cause.tasks)],
              ["operation", (cause) => cause.operation],
              [
                "threw",
                (cause) => (
                  <>
                    <strong>{cause.type}</strong>
                    <p>{cause.message}</p>
                    <code>{cause.place}</code>
                  </>
                ),
              ],
              [
                "such as",
                (cause) =>
                  cause.keys.map((key) => (
                    <div key={key}>
                      <TaskLink name={key} />
                    </div>
                  )),
              ],
              [
                "nodes",
                (cause) =>
                  Object.entries(cause.nodes).map(([node, tasks]) => (
                    <div key={node}>
                      {node} ({count(tasks)})
                    </div>
                  )),
              ],
            ]}
          />
          <p class="tools">
            {page > 0 && <a href={pageHref("failures", { causes: page - 1 })}>More frequent</a>}
            {(page + 1) * CAUSES_A_PAGE < failures.causeCount && (
              <a href={pageHref("failures", { causes: page + 1 })}>Less frequent</a>
            )}
          </p>
        </>
      )}
    </Await>
  );
}
