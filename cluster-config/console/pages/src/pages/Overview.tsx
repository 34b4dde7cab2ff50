import { pageHref } from "../address";
import { type Group, PHASES } from "../answers";
import { count, sum } from "../format";
import { Alert, type Column, Figures, Legend, Progress, Table } from "../parts";
import type { View } from "../view";

export function Overview({ moment }: View) {
  const groups = moment.groups.filter((group) => sum(group.counts) > 0);
  const byPhase = PHASES.map(
    (phase, index): Column<Group> => [`>${phase}`, (group) => (group.counts[index] ? count(group.counts[index]) : "")],
  );
  return (
    <>
      <Figures
        figures={{
          tasks: count(moment.tasks),
          recorded: count(moment.recorded),
          dispatched: count(moment.dispatched),
          failed: count(moment.failed),
          recomputed: count(moment.recomputed),
          "attempts lost": count(moment.attemptsLost),
          epoch: moment.epoch,
        }}
      />
      {moment.message && <p>{moment.message}</p>}
      {moment.failed > 0 && (
        <Alert>
          Tasks have failed, or do not run because of others: <a href={pageHref("failures")}>see why</a>.
        </Alert>
      )}
      {moment.attemptsLost > 0 && (
        <p>
          Attempts were lost, and begun again elsewhere: <a href={pageHref("timeline")}>see when</a>.
        </p>
      )}
      <Table
        title="Progress by operation"
        rows={groups}
        columns={[
          ["operation", (group) => group.name],
          ["progress", (group) => <Progress counts={group.counts} />],
          ...byPhase,
        ]}
      />
      <Legend />
    </>
  );
}
