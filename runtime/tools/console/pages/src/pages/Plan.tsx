import type { GroupWork, QueryLabel } from "../answers";
import { bytes, count, duration, sum } from "../format";
import { GraphTable } from "../GraphTable";
import { Await, Figures, Progress } from "../parts";
import { useAnswer } from "../useAnswer";
import { usePushed } from "../usePushed";
import { analysed, type View } from "../view";

/** Rows arrive with the measurements, some seconds after their tasks have ended. */
const MEASURED_WITHIN_MILLIS = 30_000;

function rows({ rows, counted, tasks }: GroupWork): string {
  return counted === tasks ? count(rows) : counted === 0 ? "not measured" : `at least ${count(rows)}`;
}

/** The stages of a query, with what each has really done. */
export function Plan(view: View) {
  const { groups, flows, storedMillis } = view.moment;
  const again = (answer: { groups: GroupWork[] }) =>
    Date.now() - storedMillis < MEASURED_WITHIN_MILLIS &&
    answer.groups.some((work, index) => groups[index]?.plan && work.counted < work.tasks);
  const asked = useAnswer("plan", analysed(view), { again });
  return (
    <Await asked={asked}>
      {(done) => (
        <>
          <h2>Plan</h2>
          {groups.map(({ name, plan, counts }, index) => {
            const work = done.groups[index];
            const inputs = flows.filter((flow) => flow.to === index).map((flow) => groups[flow.from]?.name);
            return (
              plan &&
              work && (
                <div key={name} class="card stage">
                  <div>
                    <h3>
                      {name} {inputs.length > 0 && <span class="quiet">reads {inputs.join(", ")}</span>}
                    </h3>
                    <Progress counts={counts} />
                    <Figures
                      figures={{
                        "rows out": rows(work),
                        "bytes out": bytes(work.bytes),
                        "tasks done": `${count(work.tasks)} of ${count(sum(counts))}`,
                        "run time": duration(work.runMicros),
                        "longest task": duration(work.longestMicros),
                      }}
                    />
                  </div>
                  <pre>{plan.replace(/^-- (?=\d)/, "-- expected: ")}</pre>
                </div>
              )
            );
          })}
        </>
      )}
    </Await>
  );
}

export function QuerySteps({ query }: { query: QueryLabel }) {
  const asked = usePushed("graphs", { scope: "ALL", search: query.id });
  return (
    <Await asked={asked}>
      {({ graphs }) => <GraphTable title="The graphs of this query, newest first" graphs={graphs} areSteps />}
    </Await>
  );
}
