import { count, second } from "../format";
import { Table, TaskLink } from "../parts";
import type { Activity } from "../present";
import { RunningTable } from "./Running";

/** A policy with so many tries never gives up. */
const ENDLESS = 2 ** 31 - 1;

const some = (title: string, shown: unknown[], all: number) =>
  all > shown.length ? `${title}: ${shown.length} of ${count(all)} tasks` : title;

/** What a graph does now, and what holds it up. */
export function Pending({ activity }: { activity: Activity }) {
  return (
    <>
      <Table
        title={some("Retrying", activity.retrying, activity.retryingCount)}
        rows={activity.retrying}
        columns={[
          ["task", ({ key, task }) => <TaskLink name={key} task={task} />],
          [
            ">failed attempts",
            ({ failedTries, maxTries }) => count(failedTries) + (maxTries < ENDLESS ? ` of ${count(maxTries)}` : ""),
          ],
          ["last exception", (retry) => <code class="bad">{retry.exception}</code>],
          ["since", (retry) => <time>{second(retry.sinceMillis)}</time>],
          [
            "next attempt",
            ({ nextTryMillis }) => (nextTryMillis ? <time>{second(nextTryMillis)}</time> : "in progress"),
          ],
        ]}
      />
      <RunningTable tasks={activity} />
      <Table
        title={some("Waiting", activity.waiting, activity.waitingCount)}
        rows={activity.waiting}
        columns={[
          ["task", ({ key, task }) => <TaskLink name={key} task={task} />],
          ["waits", (wait) => wait.description],
          ["type", (wait) => wait.type && <code>{wait.type}</code>],
        ]}
      />
    </>
  );
}
