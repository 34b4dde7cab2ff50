import type { Pushed } from "../answers";
import { Chart } from "../Chart";
import { count, percent, sum } from "../format";
import { Await, Table } from "../parts";
import { usePushed } from "../usePushed";

export function Pools() {
  const asked = usePushed("pools");
  return <Await asked={asked}>{(answer) => <Shares {...answer} />}</Await>;
}

function Shares({ pools, history, stepMillis }: Pushed["pools"]) {
  const busy = (step: number) => sum(history.map(({ slots }) => slots[step] ?? 0));
  return (
    <>
      <Table
        title="Pools"
        rows={pools}
        columns={[
          ["pool", (use) => use.pool],
          ["ordering", (use) => use.ordering],
          [">weight", (use) => count(use.weight)],
          [">reserved slots", (use) => count(use.reservedSlots)],
          [">busy slots", (use) => use.slots.toFixed(1)],
          [">share", (use) => percent(use.share, 1)],
          [">queued graphs", (use) => count(use.queuedGraphs)],
        ]}
      />
      <div class="charts">
        {history
          .filter(({ slots }) => slots.length > 1)
          .map(({ pool, firstMillis, slots }) => (
            <Chart
              key={pool}
              title={`Share of the busy slots: ${pool}`}
              points={slots.map((used, step) => [firstMillis + step * stepMillis, used && 100 * (used / busy(step))])}
              text={(share) => percent(share, 100)}
            />
          ))}
      </div>
    </>
  );
}
