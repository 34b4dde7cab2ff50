import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { pageHref, wholeNumber } from "../address";
import { type Answers, type Edge, PHASES } from "../answers";
import { count, readable, shorten, sum } from "../format";
import { layOut, type Point } from "../layout";
import { Await, Legend, Progress, Scrolling } from "../parts";
import { isReport } from "../source";
import { useAnswer } from "../useAnswer";
import type { View } from "../view";

/** Pixels of a node, and from one to the next. */
interface Grid {
  size: Point;
  step: Point;
}

const OF_GROUPS: Grid = { size: { x: 200, y: 62 }, step: { x: 250, y: 76 } };
const OF_TASKS: Grid = { size: { x: 200, y: 26 }, step: { x: 250, y: 32 } };

export function Structure({ address, run, moment }: View) {
  const around = isReport ? undefined : wholeNumber(address.around);
  const tasks = useAnswer("tasks", { graph: run.graph, around }, { version: moment.tasks });
  const phases = useAnswer("phases", { graph: run.graph, around, at: moment.at });
  return (
    <>
      <Drawing
        title="Operations"
        grid={OF_GROUPS}
        depths={moment.groups.map((group) => group.depth)}
        edges={moment.flows}
      >
        {moment.groups.map((group) => (
          <a key={group.name} class="group" title={group.name} href={pageHref("graph", { around: group.firstTask })}>
            <span>{shorten(readable(group.name), 60)}</span>
            <Progress counts={group.counts} />
            <small>
              {count(group.counts[0] ?? 0)} of {count(sum(group.counts))}
            </small>
          </a>
        ))}
      </Drawing>
      <Legend />
      <Await asked={tasks}>
        {(shown) => <Tasks shown={shown} phases={tasks.isStale ? "" : (phases.answer?.phases ?? "")} />}
      </Await>
    </>
  );
}

function Tasks({ shown, phases }: { shown: Answers["tasks"]; phases: string }) {
  const isAll = shown.tasks.length === shown.total;
  return (
    <>
      <Drawing
        title={isAll ? "Tasks" : `${count(shown.tasks.length)} of ${count(shown.total)} tasks`}
        grid={OF_TASKS}
        depths={shown.tasks.map((task) => task.depth)}
        edges={shown.edges}
      >
        {shown.tasks.map(({ task, key }, index) => {
          const phase = PHASES[Number(phases[index])] ?? "absent";
          return (
            <a key={task} class="task" href={pageHref("task", { task })} title={`${key}: ${phase}`}>
              <i class={phase} />
              <span>{readable(key)}</span>
            </a>
          );
        })}
      </Drawing>
      {!isAll && !isReport && (
        <p class="quiet">
          Only the neighbors of one task are shown. To see others, choose an operation above or open a task's page.
        </p>
      )}
      {!shown.hasAllEdges && <p class="quiet">Not all edges are drawn.</p>}
    </>
  );
}

function Drawing(props: { title: string; grid: Grid; depths: number[]; edges: Edge[]; children: ComponentChildren[] }) {
  const { size, step } = props.grid;
  const { points, columns, rows } = useMemo(
    () => layOut(props.depths, props.edges),
    [String(props.depths), props.edges],
  );
  const corners = points.map((point) => ({ x: point.x * step.x, y: point.y * step.y }));
  const area = { width: Math.max(0, columns - 1) * step.x + size.x, height: rows * step.y };
  const curve = ({ from, to }: Edge) => {
    const [a, b] = [corners[from], corners[to]];
    const bend = (step.x - size.x) / 2;
    const dy = size.y / 2;
    return a && b
      ? `M${a.x + size.x} ${a.y + dy}C${a.x + size.x + bend} ${a.y + dy} ${b.x - bend} ${b.y + dy} ${b.x} ${b.y + dy}`
      : "";
  };
  return (
    <Scrolling title={props.title}>
      <div class="drawing" style={{ width: `${area.width}px`, height: `${area.height}px` }}>
        <svg {...area} aria-hidden="true">
          <path d={props.edges.map(curve).join("")} />
        </svg>
        {corners.map(({ x, y }, index) => (
          <div key={index} style={{ left: `${x}px`, top: `${y}px`, width: `${size.x}px`, height: `${size.y}px` }}>
            {props.children[index]}
          </div>
        ))}
      </div>
    </Scrolling>
  );
}
