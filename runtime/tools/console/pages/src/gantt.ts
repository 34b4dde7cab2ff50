/** Draws a timeline on a canvas, and finds what lies under a point of it. */

import type { Timeline, Transfer } from "./answers.ts";
import { roundDuration } from "./format.ts";

export interface Span {
  from: number;
  to: number;
}

export interface Bar extends Span {
  lane: number;
  task: number;
  group: number;
  count: number;
  event: number;
  /** How long its first task was ready before. */
  wait: number;
}

/** Okabe and Ito's colours, which people with any colour vision tell apart. */
const COLOURS = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#f0e442", "#8c8c8c"];
export const WAYS = { FETCH: "#8c8c8c", LOAD: "#56b4e9", STORE: "#cc79a7" };
const AXIS = 22;
const TICK_PIXELS = 110;

/** The distances of ticks from 10 s to a day, in seconds. */
const CLOCK_STEPS = [15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400];
const DAY = 86_400e6;

/** The times and labels of an axis. Where whole labels would look alike, they count from the first tick. */
export function ticks(span: Span, leastMicros: number): [number, string][] {
  const unit = leastMicros > DAY ? DAY : 1;
  const power = unit * 10 ** Math.floor(Math.log10(Math.max(1, leastMicros / unit)));
  const steps =
    leastMicros > 10e6 && unit === 1
      ? CLOCK_STEPS.map((seconds) => seconds * 1e6)
      : [1, 2, 5, 10].map((times) => times * power);
  const step = steps.find((each) => each >= leastMicros) ?? leastMicros;
  const first = Math.ceil(span.from / step) * step;
  const times = Array.from({ length: Math.ceil((span.to - first) / step) }, (_, index) => first + index * step);
  const areDistinct = new Set(times.map(roundDuration)).size === times.length;
  return times.map((time) => [
    time,
    areDistinct || time === first ? roundDuration(time) : `+${roundDuration(time - first)}`,
  ]);
}

export function colour(group: number): string {
  return COLOURS[group % COLOURS.length] ?? "";
}

export function barsOf(timeline: Timeline): Bar[] {
  return Array.from({ length: timeline.bars.length / 8 }, (_, index) => {
    const [lane = 0, from = 0, to = 0, task = 0, group = 0, count = 0, event = 0, wait = 0] = timeline.bars.slice(
      8 * index,
      8 * index + 8,
    );
    return { lane, from, to, task, group, count, event, wait };
  });
}

export class Gantt {
  readonly height: number;
  private readonly laneHeight: number;
  private readonly timeline: Timeline;
  private readonly bars: Bar[];
  private readonly transfers: Transfer[];
  private readonly span: Span;
  private readonly width: number;

  /** Bars and transfers are those that are to be seen. */
  constructor(timeline: Timeline, bars: Bar[], transfers: Transfer[], span: Span, width: number) {
    this.timeline = timeline;
    this.bars = bars;
    this.transfers = transfers;
    this.span = span;
    this.width = width;
    this.laneHeight = Math.max(2, Math.min(34, Math.floor(640 / Math.max(1, timeline.lanes.length))));
    this.height = AXIS + this.laneHeight * timeline.lanes.length;
  }

  top(lane: number): number {
    return AXIS + lane * this.laneHeight;
  }

  microsAt(x: number): number {
    return this.span.from + (x / this.width) * (this.span.to - this.span.from);
  }

  private x(micros: number): number {
    return ((micros - this.span.from) / (this.span.to - this.span.from)) * this.width;
  }

  at(x: number, y: number): Bar | Transfer | undefined {
    const lane = Math.floor((y - AXIS) / this.laneHeight);
    const isThere = (each: Bar | Transfer) =>
      each.lane === lane && this.x(each.from) - 1 <= x && x <= this.x(each.to) + 1;
    return this.bars.findLast(isThere) ?? this.transfers.findLast(isThere);
  }

  /**
   * @param event the last whose marks are drawn
   * @param pointed of which the wait is drawn
   */
  draw(canvas: HTMLCanvasElement, event: number, pointed?: Bar | Transfer): void {
    canvas.width = this.width * devicePixelRatio;
    canvas.height = this.height * devicePixelRatio;
    const pen = canvas.getContext("2d");
    if (pen === null) {
      return;
    }
    const style = getComputedStyle(canvas);
    pen.scale(devicePixelRatio, devicePixelRatio);
    pen.font = `12px ${style.fontFamily}`;
    for (const bar of this.bars) {
      this.fill(pen, bar, colour(bar.group), 1);
    }
    for (const transfer of this.transfers) {
      this.fill(pen, transfer, WAYS[transfer.way], 0.4);
    }
    if (pointed && "wait" in pointed) {
      this.fill(pen, { lane: pointed.lane, from: pointed.from - pointed.wait, to: pointed.from }, style.color, 0.15);
    }
    pen.fillStyle = "#d55e00";
    for (const mark of this.timeline.marks.filter((each) => each.event <= event)) {
      pen.fillRect(this.x(mark.micros) - 1, AXIS - 6, 2, this.height);
    }
    pen.fillStyle = style.color;
    pen.strokeStyle = style.backgroundColor;
    this.drawAxis(pen);
    this.drawWorkers(pen);
  }

  /** @param share of the lane's height, from below */
  private fill(pen: CanvasRenderingContext2D, span: Span & { lane: number }, paint: string, share: number): void {
    const height = Math.max(1, share * (this.laneHeight - (this.laneHeight > 6 ? 2 : 0)));
    const left = Math.max(-1, this.x(span.from));
    const length = Math.min(this.width + 1, this.x(span.to)) - left;
    if (length >= 0) {
      pen.fillStyle = paint;
      pen.fillRect(left, this.top(span.lane + 1) - height, length > 4 ? length - 1 : Math.max(1, length), height);
    }
  }

  private drawAxis(pen: CanvasRenderingContext2D): void {
    for (const [tick, label] of ticks(this.span, this.microsAt(TICK_PIXELS) - this.span.from)) {
      pen.fillRect(this.x(tick), 4, 1, AXIS - 6);
      pen.fillText(label, this.x(tick) + 4, 14);
    }
  }

  private drawWorkers(pen: CanvasRenderingContext2D): void {
    pen.lineWidth = 4;
    pen.lineJoin = "round";
    this.timeline.lanes.forEach(({ node, lane }, index) => {
      const top = this.top(index);
      if (lane === 0) {
        pen.fillRect(0, top, this.width, 1);
        pen.strokeText(node, 4, top + 15);
        pen.fillText(node, 4, top + 15);
      }
    });
  }
}
