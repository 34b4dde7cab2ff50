import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { adjust, pageHref, wholeNumber } from "../address";
import type { Timeline as Answer, Moment, Transfer } from "../answers";
import { bytes, count, duration, word } from "../format";
import { type Bar, barsOf, colour, Gantt, type Span, WAYS } from "../gantt";
import { Await, Table } from "../parts";
import { isReport } from "../source";
import { useAnswer } from "../useAnswer";
import type { View } from "../view";
import { RunningTable } from "./Running";

const SHORTEST_MICROS = 20;
const AT_REST_MILLIS = 150;

/** What is there is drawn at once; the server's finer picture of the same span follows when the zoom rests. */
export function Timeline({ address, run, moment, activity }: View) {
  const [from, to] = [wholeNumber(address.from), wholeNumber(address.to)];
  const chosen = from !== undefined && to !== undefined && from < to ? { from, to } : undefined;
  const [settled, setSettled] = useState(chosen);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(chosen), AT_REST_MILLIS);
    return () => clearTimeout(timer);
  }, [from, to]);
  const asked = useAnswer("timeline", { graph: run.graph, ...(isReport ? {} : settled) }, { version: run.last });
  const isBusy = asked.isStale || settled?.from !== chosen?.from || settled?.to !== chosen?.to;
  return (
    <>
      <Await asked={asked}>
        {(timeline) =>
          timeline.lanes.length === 0 ? (
            <p class="quiet">The chart appears when the first task has completed.</p>
          ) : (
            <Chart
              timeline={timeline}
              moment={moment}
              isBusy={isBusy}
              span={chosen ?? { from: 0, to: Math.max(1, timeline.lengthMicros) }}
            />
          )
        }
      </Await>
      {activity && <RunningTable tasks={activity} />}
    </>
  );
}

function useWidth(element: { current: HTMLElement | null }): number {
  const [width, setWidth] = useState(1);
  useLayoutEffect(() => {
    const observer = new ResizeObserver(([entry]) => setWidth(Math.max(1, entry?.contentRect.width ?? 1)));
    element.current && observer.observe(element.current);
    return () => observer.disconnect();
  }, []);
  return width;
}

interface ChartProps {
  timeline: Answer;
  moment: Moment;
  span: Span;
  /** Whether the picture is still that of another span. */
  isBusy: boolean;
}

function Chart({ timeline, moment, span, isBusy }: ChartProps) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const dragged = useRef<{ x: number; span: Span } | undefined>(undefined);
  const [pointed, setPointed] = useState<Bar | Transfer | undefined>(undefined);
  const width = useWidth(canvas);
  const all = useMemo(() => barsOf(timeline), [timeline]);
  const gantt = useMemo(
    () =>
      new Gantt(
        timeline,
        all.filter((bar) => bar.event <= moment.at),
        timeline.transfers.filter((transfer) => transfer.millis <= moment.storedMillis),
        span,
        width,
      ),
    [all, moment.at, span.from, span.to, width],
  );
  useLayoutEffect(() => {
    canvas.current && gantt.draw(canvas.current, moment.at, pointed);
  }, [gantt, pointed]);

  const marks = useMemo(() => <Marks timeline={timeline} moment={moment} />, [timeline, moment]);

  const length = span.to - span.from;
  const middle = span.from + length / 2;

  function show(start: number, micros: number) {
    const size = Math.round(Math.max(SHORTEST_MICROS, micros));
    const from = Math.round(Math.max(0, Math.min(timeline.lengthMicros - size, start)));
    adjust(size >= timeline.lengthMicros ? { from: undefined, to: undefined } : { from, to: from + size });
  }

  const zoom = (factor: number, around: number) => show(around - (around - span.from) * factor, length * factor);

  function onWheel(event: WheelEvent) {
    event.preventDefault();
    zoom(event.deltaY < 0 ? 0.8 : 1.25, gantt.microsAt(event.offsetX));
  }

  function onMove(event: PointerEvent) {
    const start = dragged.current;
    if (start && event.buttons === 1) {
      show(start.span.from + ((start.x - event.offsetX) / width) * length, length);
    } else {
      setPointed(gantt.at(event.offsetX, event.offsetY));
    }
  }

  function onUp(event: PointerEvent) {
    const bar = gantt.at(event.offsetX, event.offsetY);
    if (bar && Math.abs(event.offsetX - (dragged.current?.x ?? Number.NaN)) < 3) {
      location.assign(pageHref("task", { task: bar.task }));
    }
    dragged.current = undefined;
  }

  return (
    <>
      <p class="tools">
        <button type="button" onClick={() => zoom(0.5, middle)}>
          Zoom in
        </button>
        <button type="button" onClick={() => zoom(2, middle)}>
          Zoom out
        </button>
        <button type="button" onClick={() => show(span.from - length / 2, length)}>
          Earlier
        </button>
        <button type="button" onClick={() => show(span.from + length / 2, length)}>
          Later
        </button>
        <span class="quiet">
          {pointed ? describe(pointed, moment) : "Scroll to zoom, drag to move, click to open a task."}
        </span>
      </p>
      <canvas
        ref={canvas}
        role="img"
        aria-busy={isBusy}
        aria-label={`Runs of tasks in ${timeline.lanes.length} rows, over ${duration(length)}`}
        style={{ height: `${gantt.height}px` }}
        onWheel={onWheel}
        onPointerDown={(event) => {
          dragged.current = { x: event.offsetX, span };
        }}
        onPointerMove={onMove}
        onPointerUp={onUp}
      />
      <p class="legend">
        {moment.groups.map((group, index) => (
          <span key={group.name}>
            <i style={{ background: colour(index) }} /> {group.name}
          </span>
        ))}
      </p>
      {timeline.lanes.some(({ lane }) => lane < 0) && (
        <p class="legend">
          Thin bars show each worker's longest transfers:
          {Object.entries(WAYS).map(([way, background]) => (
            <span key={way}>
              <i style={{ background }} /> {word(way)}
            </span>
          ))}
        </p>
      )}
      {marks}
    </>
  );
}

function Marks({ timeline, moment }: { timeline: Answer; moment: Moment }) {
  return (
    <Table
      title={
        timeline.markCount > timeline.marks.length
          ? `${timeline.marks.length} of ${count(timeline.markCount)} marks`
          : "Marks"
      }
      rows={timeline.marks.filter((mark) => mark.event <= moment.at)}
      columns={[
        [">time", (mark) => duration(mark.micros)],
        [">event", (mark) => <a href={pageHref("journal", { at: mark.event })}>{count(mark.event)}</a>],
        ["what", (mark) => mark.text],
      ]}
    />
  );
}

function describe(bar: Bar | Transfer, moment: Moment): string {
  const took = duration(bar.to - bar.from);
  if ("way" in bar) {
    return `${word(bar.way)} of task ${bar.task}: ${bytes(bar.bytes)} in ${took}`;
  }
  const more = bar.count > 1 ? ` and ${count(bar.count - 1)} more` : `, queued for ${duration(bar.wait)}`;
  return `${moment.groups[bar.group]?.name}: task ${bar.task}${more}, ran for ${took}`;
}
