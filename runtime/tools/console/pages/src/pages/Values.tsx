import { readable } from "../format";
import { Await, Restricted, Table } from "../parts";
import { useAnswer } from "../useAnswer";
import type { View } from "../view";

/** The inputs and results of the graph, or of one task. */
export function Values(props: View & { task?: number }) {
  return (
    <Restricted what="inputs and results">
      <Sections {...props} />
    </Restricted>
  );
}

function Sections({ run, moment, task }: View & { task?: number }) {
  const asked = useAnswer("values", { graph: run.graph, task }, { version: run.last });
  return (
    <Await asked={asked}>
      {({ sections }) => (
        <div class="values">
          {moment.at < run.last && <p class="quiet">Values are shown as of the last event.</p>}
          {sections.map(({ title, values, hasMore }) => (
            <Table
              key={title}
              title={hasMore ? `${title} (the first ${values.length})` : title}
              rows={values}
              columns={[
                ["name", (value) => readable(value.name)],
                ["value", ({ text, absent }) => (absent ? <span class="quiet">{absent}</span> : <code>{text}</code>)],
              ]}
            />
          ))}
        </div>
      )}
    </Await>
  );
}
