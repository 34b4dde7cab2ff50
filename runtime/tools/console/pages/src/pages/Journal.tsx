import { pageHref } from "../address";
import { count, instant, shorten } from "../format";
import { Await, Table, TaskLink } from "../parts";
import { useAnswer } from "../useAnswer";
import type { View } from "../view";

/** As in `Events`. */
const EVENTS_A_PAGE = 50;

export function Journal({ run, moment }: View) {
  const page = Math.floor((moment.at - 1) / EVENTS_A_PAGE);
  const [first, last] = [page * EVENTS_A_PAGE + 1, (page + 1) * EVENTS_A_PAGE];
  const asked = useAnswer("events", { graph: run.graph, page }, { version: Math.min(run.last, last) });
  const next = run.stops?.find((stop) => stop > last) ?? last + 1;
  return (
    <Await asked={asked}>
      {({ events, details }) => (
        <>
          <p class="tools">
            {first > run.first && <a href={pageHref("journal", { at: first - 1 })}>Earlier</a>}
            {last < run.last && <a href={pageHref("journal", { at: next })}>Later</a>}
          </p>
          <Table
            title="Events"
            rows={events.map((event, index) => ({ ...event, ...details[index] }))}
            marked={(event) => event.number === moment.at}
            columns={[
              [">number", (event) => <a href={pageHref("journal", { at: event.number })}>{count(event.number)}</a>],
              ["stored", (event) => <time>{instant(event.storedMillis)}</time>],
              ["type", (event) => event.type],
              [
                "tasks",
                ({ tasks = [], taskCount = 0 }) =>
                  taskCount > 0 && (
                    <div class="links">
                      {tasks.map(({ task, key }) => (
                        <TaskLink key={task} name={key} task={task} />
                      ))}
                      {taskCount > tasks.length && `and ${count(taskCount - tasks.length)} more`}
                    </div>
                  ),
              ],
              ["fields", (event) => <code>{shorten(event.fields ?? "", 1000)}</code>],
            ]}
          />
        </>
      )}
    </Await>
  );
}
