import type { ComponentChildren } from "preact";
import { href } from "./address";
import { count, duration, second, sentence, shorten } from "./format";
import { Progress, State, Table } from "./parts";
import type { Listed } from "./present";

export function GraphTable(props: {
  title: string;
  graphs: Listed[];
  /** What stands before the name of a graph. */
  before?: (graph: string) => ComponentChildren;
  /** Whether the graphs are the steps of one query. */
  areSteps?: boolean;
}) {
  return (
    <Table
      title={props.title}
      rows={props.graphs}
      columns={[
        [
          "name",
          ({ graph, query, message }) => (
            <div class="name">
              {props.before?.(graph)}
              <div>
                <a href={href({ graph })}>
                  {query && !props.areSteps ? <code>{shorten(query.text.replace(/\s+/g, " "), 160)}</code> : graph}
                </a>
                {query && <small>{props.areSteps ? query.step : graph}</small>}
                {message && <small>{shorten(sentence(message), 400)}</small>}
              </div>
            </div>
          ),
        ],
        ["state", (graph) => <State state={graph.condition} />],
        ["tasks", (graph) => <Tasks graph={graph} />],
        ["submitted", ({ submittedMillis }) => submittedMillis && <time>{second(submittedMillis)}</time>],
        [">took", ({ submittedMillis: from, endedMillis: to }) => from && to && duration(1000 * (to - from))],
        ["owner", (graph) => graph.owner],
      ]}
    />
  );
}

function Tasks({ graph }: { graph: Listed }) {
  const failed = graph.failedTasks ?? graph.failed;
  const open = Math.max(0, graph.tasks - graph.recorded - graph.failed - graph.dispatched);
  const skipped = graph.endedMillis ? graph.tasks - graph.recorded - failed : graph.failed - failed;
  return (
    <div>
      <Progress counts={[graph.recorded, failed, 0, skipped, ...(graph.endedMillis ? [] : [graph.dispatched, open])]} />
      <small>
        {count(graph.recorded)} of {count(graph.tasks)}
        {failed > 0 && `, ${count(failed)} ${graph.failedTasks === undefined ? "failed or skipped" : "failed"}`}
        {skipped > 0 && `, ${count(skipped)} skipped`}
      </small>
    </div>
  );
}
