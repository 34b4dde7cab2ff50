/** Draws a timeline on a canvas, and finds what lies under a point of it. */

import type { Timeline } from "./answers";
import { duration } from "./format";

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
}

/** Okabe and Ito's colours, which people with any colour vision tell apart. */
const COLOURS = ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#f0e442", "#8c8c8c"];
const AXIS = 22;
const TICK_PIXELS = 110;

export function colour(group: number): string {
  return COLOURS[group % COLOURS.length] ?? "";
}

export function barsOf(timeline: Timeline): Bar[] {
  return Array.from({ length: timeline.bars.length / 7 }, (_, index) => {
    const [lane = 0, from = 0, to = 0, task = 0, group = 0, count = 0, event = 0] = timeline.bars.slice(
      7 * index,
      7 * index + 7,
    );
    return { lane, from, to, task, group, count, event };
  });
}

export class Gantt {
  readonly height: number;
  private readonly laneHeight: number;

  /** @param bars those that are to be seen */
  constructor(
    private readonly timeline: Timeline,
    private readonly bars: Bar[],
    private readonly span: Span,
    private readonly width: number,
  ) {
    this.laneHeight = Math.max(2, Math.min(34, Math.floor(640 / Math.max(1, timeline.lanes.length))));
    this.height = AXIS + this.laneHeight * timeline.lanes.length;
  }

  microsAt(x: number): number {
    return this.span.from + (x / this.width) * (this.span.to - this.span.from);
  }

  private x(micros: number): number {
    return ((micros - this.span.from) / (this.span.to - this.span.from)) * this.width;
  }

  barAt(x: number, y: number): Bar | undefined {
    const lane = Math.floor((y - AXIS) / this.laneHeight);
    return this.bars.findLast((bar) => bar.lane === lane && this.x(bar.from) - 1 <= x && x <= this.x(bar.to) + 1);
  }

  /** @param event the last whose marks are drawn */
  draw(canvas: HTMLCanvasElement, event: number): void {
    canvas.width = this.width * devicePixelRatio;
    canvas.height = this.height * devicePixelRatio;
    const pen = canvas.getContext("2d");
    if (pen === null) {
      return;
    }
    const style = getComputedStyle(canvas);
    pen.scale(devicePixelRatio, devicePixelRatio);
    pen.font = `12px ${style.fontFamily}`;
    this.drawBars(pen);
    pen.fillStyle = "#d55e00";
    for (const mark of this.timeline.marks.filter((each) => each.event <= event)) {
      pen.fillRect(this.x(mark.micros) - 1, AXIS - 6, 2, this.height);
    }
    pen.fillStyle = style.color;
    pen.strokeStyle = style.backgroundColor;
    this.drawAxis(pen);
    this.drawWorkers(pen);
  }

  private drawBars(pen: CanvasRenderingContext2D): void {
    const gap = this.laneHeight > 6 ? 2 : 0;
    for (const bar of this.bars) {
      const left = Math.max(-1, this.x(bar.from));
      const length = Math.min(this.width + 1, this.x(bar.to)) - left;
      if (length >= 0) {
        pen.fillStyle = colour(bar.group);
        pen.fillRect(
          left,
          AXIS + bar.lane * this.laneHeight + gap,
          length > 4 ? length - 1 : Math.max(1, length),
          this.laneHeight - gap,
        );
      }
    }
  }

  private drawAxis(pen: CanvasRenderingContext2D): void {
    const least = this.microsAt(TICK_PIXELS) - this.span.from;
    const power = 10 ** Math.floor(Math.log10(least));
    const step = [1, 2, 5, 10].map((times) => times * power).find((each) => each >= least) ?? least;
    const first = Math.ceil(this.span.from / step) * step;
    for (let tick = first; tick < this.span.to; tick += step) {
      pen.fillRect(this.x(tick), 4, 1, AXIS - 6);
      pen.fillText(tick === first ? duration(tick) : `+${duration(tick - first)}`, this.x(tick) + 4, 14);
    }
  }

  private drawWorkers(pen: CanvasRenderingContext2D): void {
    pen.lineWidth = 4;
    pen.lineJoin = "round";
    this.timeline.lanes.forEach(({ node, lane }, index) => {
      const top = AXIS + index * this.laneHeight;
      if (lane === 0) {
        pen.fillRect(0, top, this.width, 1);
        pen.strokeText(node, 4, top + 15);
        pen.fillText(node, 4, top + 15);
      }
    });
  }
}
