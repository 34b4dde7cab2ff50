import { pageHref } from "../address";
import { type Group, PHASES } from "../answers";
import { count, readable, sentence, sum } from "../format";
import { Alert, type Column, Figures, Legend, Progress, Table } from "../parts";
import { isReport } from "../source";
import { usePushed } from "../usePushed";
import type { View } from "../view";
import { Pending } from "./Pending";
import { Plan, QuerySteps } from "./Plan";

export function Overview(view: View) {
  const { moment, run, activity } = view;
  const message = (activity ?? moment).message;
  const inPhase = (phase: (typeof PHASES)[number]) =>
    sum(moment.groups.map((group) => group.counts[PHASES.indexOf(phase)] ?? 0));
  const ifAny = (name: string, value: number) => (value > 0 ? { [name]: count(value) } : {});
  const groups = moment.groups.filter((group) => sum(group.counts) > 0);
  const byPhase = PHASES.map(
    (phase, index): Column<Group> => [`>${phase}`, (group) => (group.counts[index] ? count(group.counts[index]) : "")],
  );
  return (
    <>
      {run.query && <pre class="sql">{run.query.text}</pre>}
      {message && <p class="message">{sentence(message)}</p>}
      <Figures
        figures={{
          tasks: count(moment.tasks),
          recorded: count(moment.recorded),
          dispatched: count(moment.dispatched),
          ...(activity ? { running: count(activity.runningCount), retrying: count(activity.retryingCount) } : {}),
          failed: count(inPhase("failed")),
          skipped: count(inPhase("skipped")),
          ...ifAny("cancelled", inPhase("cancelled")),
          ...ifAny("recomputed", moment.recomputed),
          ...ifAny("attempts lost", moment.attemptsLost),
          epoch: moment.epoch,
        }}
      />
      {inPhase("failed") > 0 && (
        <Alert>
          Tasks have failed: <a href={pageHref("failures")}>see why</a>.
        </Alert>
      )}
      {moment.attemptsLost > 0 && (
        <p>
          Attempts were lost and restarted on other workers: <a href={pageHref("timeline")}>see when</a>.
        </p>
      )}
      {run.hasImages && <Images />}
      {activity && <Pending activity={activity} />}
      {groups.some((group) => group.plan) && <Plan {...view} />}
      <Table
        title="Progress by operation"
        rows={groups}
        columns={[
          ["operation", (group) => readable(group.name)],
          ["progress", (group) => <Progress counts={group.counts} />],
          ...byPhase,
        ]}
      />
      <Legend />
      {run.query && !isReport && <QuerySteps query={run.query} />}
    </>
  );
}

function Images() {
  const images = usePushed("images").answer?.images ?? [];
  return (
    <>
      <h2>The newest images</h2>
      <div class="gallery">
        {images.map(({ name, data }) => (
          <img key={name} src={data} alt={name} title={name} />
        ))}
      </div>
    </>
  );
}
