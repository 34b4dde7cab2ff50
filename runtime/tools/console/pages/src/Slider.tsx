import { useEffect, useState } from "preact/hooks";
import { adjust } from "./address";
import type { Run } from "./answers";
import { count, instant } from "./format";

const FRAMES = 200;
const FRAME_MILLIS = 100;

/** Chooses the moment that all pages show. At its right end they follow the graph. */
export function Slider({ run, at, follows, millis }: { run: Run; at: number; follows: boolean; millis?: number }) {
  const [plays, setPlays] = useState(false);
  const place = run.stops?.indexOf(at) ?? at - run.first;
  const end = run.stops ? run.stops.length - 1 : run.last - run.first;
  const go = (to: number) => adjust({ at: to >= end ? undefined : (run.stops?.[to] ?? run.first + to) });

  useEffect(() => {
    if (plays) {
      const next = place + Math.ceil(end / FRAMES);
      const timer = setTimeout(() => {
        setPlays(next < end);
        go(next);
      }, FRAME_MILLIS);
      return () => clearTimeout(timer);
    }
  }, [plays, place]);

  function toggle() {
    if (!plays && place >= end) {
      go(0);
    }
    setPlays(!plays);
  }

  const text = `event ${count(at)} of ${count(run.last)}${run.behind ? " so far" : ""}`;
  return (
    <div class="slider">
      <button type="button" onClick={toggle}>
        {plays ? "Stop" : "Play"}
      </button>
      <input
        type="range"
        aria-label="Moment"
        aria-valuetext={text}
        min={0}
        max={end}
        value={place}
        onInput={(event) => go(event.currentTarget.valueAsNumber)}
      />
      <button type="button" disabled={follows} onClick={() => go(end)}>
        Latest
      </button>
      <span class="quiet">
        {text}
        {millis ? `, ${instant(millis)}` : ""}
      </span>
    </div>
  );
}
