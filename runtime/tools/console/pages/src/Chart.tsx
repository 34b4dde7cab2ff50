import { second } from "./format";

/** The next number at or above a value that has a round half. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 6, 8, 10].map((times) => times * power).find((each) => each >= value) ?? value;
}

/** A value over time. A point is a time in milliseconds and a value. */
export function Chart(props: { title: string; points: [number, number][]; text: (value: number) => string }) {
  const { title, points, text } = props;
  const [from, to] = [points[0]?.[0] ?? 0, points.at(-1)?.[0] ?? 0];
  const values = points.map(([, value]) => value);
  const [low, high] = [Math.min(0, ...values), roundUp(Math.max(2, ...values))];
  const line = points.map(
    ([millis, value]) => `${(100 * (millis - from)) / (to - from)} ${(100 * (high - value)) / (high - low)}`,
  );
  const time = (millis: number) => second(millis).slice(to - from < 86_400_000 ? 11 : 0);
  return (
    <div class="card">
      <h2>{title}</h2>
      {from === to ? (
        <p class="quiet">The chart appears after two rounds have been measured.</p>
      ) : (
        <div class="chart">
          <small class="scale">
            <span>{text(high)}</span>
            <span>{text((low + high) / 2)}</span>
            <span>{text(low)}</span>
          </small>
          <svg
            viewBox="0 0 100 100"
            preserveAspectRatio="none"
            role="img"
            aria-label={`${title}, now ${text(values.at(-1) ?? 0)}`}
          >
            <path class="grid" d="M0 0H100M0 50H100M0 100H100" />
            <path class="area" d={`M0 100L${line.join("L")}V100`} />
            <path d={`M${line.join("L")}`} />
          </svg>
          <small class="times">
            <span>{time(from)}</span>
            <span>{time(to)}</span>
          </small>
        </div>
      )}
    </div>
  );
}

/** Both numbers of a point are from 0 to 1. */
export function Sparkline({ points, label }: { points: [number, number][]; label: string }) {
  const line = points.map(([x, y]) => `${2 + 136 * x} ${34 - 32 * y}`);
  return (
    <div class="sparkline">
      <svg width="140" height="36" aria-hidden="true">
        {line.length > 0 && <path d={`M${line[0]}L${line.join("L")}`} />}
      </svg>
      <small>{label}</small>
    </div>
  );
}
