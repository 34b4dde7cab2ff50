import type { Edge } from "./answers";
import { sum } from "./format";

export interface Point {
  x: number;
  y: number;
}

export interface Layout {
  points: Point[];
  columns: number;
  rows: number;
}

/**
 * Places the nodes of a graph on a grid: a column for each depth that there is, and in it each node as near as there is room to
 * the middle of its inputs (the barycentre rule of Sugiyama, Tagawa and Toda, in one sweep).
 */
export function layOut(depths: number[], edges: Edge[]): Layout {
  const columns = [...new Set(depths)].sort((a, b) => a - b);
  const points = depths.map((depth) => ({ x: columns.indexOf(depth), y: 0 }));
  const inputs = points.map((): Point[] => []);
  for (const { from, to } of edges) {
    const [input, reader] = [points[from], points[to]];
    if (input && reader && input.x < reader.x) {
      inputs[to]?.push(input);
    }
  }
  for (const x of columns.keys()) {
    const wishes = points.flatMap((point, node) => (point.x === x ? [{ point, y: middle(inputs[node] ?? []) }] : []));
    let free = 0;
    for (const wish of wishes.sort((a, b) => a.y - b.y)) {
      wish.point.y = Math.max(free, wish.y);
      free = wish.point.y + 1;
    }
  }
  return { points, columns: columns.length, rows: Math.max(0, ...points.map((point) => point.y + 1)) };
}

function middle(points: Point[]): number {
  return points.length === 0 ? 0 : sum(points.map((point) => point.y)) / points.length;
}
