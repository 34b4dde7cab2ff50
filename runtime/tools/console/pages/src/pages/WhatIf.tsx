import { adjust, pageHref, wholeNumber } from "../address";
import type { Forecast } from "../answers";
import { bytes, duration, percent } from "../format";
import { Alert, Await, Figures } from "../parts";
import { isReport } from "../source";
import { useAnswer } from "../useAnswer";
import type { View } from "../view";

/** As in `Report`. */
const WORKERS = [1, 2, 4, 8, 16, 32];

const FIELDS = { workers: "Workers", slots: "Slots per worker", megabits: "Network, Mbit/s" };

const time = (seconds: number) => duration(1e6 * seconds);

export function WhatIf({ address, run }: View) {
  const chosen = Object.fromEntries(Object.keys(FIELDS).map((name) => [name, wholeNumber(address[name])]));
  const asked = useAnswer("forecast", { graph: run.graph, ...chosen }, { version: run.last });
  return (
    <Await asked={asked}>
      {(answer) =>
        "refused" in answer ? (
          <p>This run cannot be simulated: {answer.refused}.</p>
        ) : (
          <>
            <AsItWas forecast={answer} />
            <h2>On a different cluster</h2>
            <Choice chosen={chosen} />
            <Elsewhere forecast={answer} />
          </>
        )
      }
    </Await>
  );
}

function AsItWas({ forecast }: { forecast: Forecast }) {
  return (
    <>
      <h2>
        Accuracy of the simulator on the {forecast.realWorkers} × {forecast.realSlots} slots that the run had
      </h2>
      <Figures
        figures={{
          really: time(forecast.realSeconds),
          simulated: time(forecast.simulatedSeconds),
          error: `${forecast.errorPercent.toFixed(1)} %`,
        }}
      />
      {forecast.lives > 1 && <Alert>The simulation ignores that this run was interrupted.</Alert>}
    </>
  );
}

function Choice({ chosen }: { chosen: Record<string, number | undefined> }) {
  return isReport ? (
    <p class="tools">
      Workers:
      {WORKERS.map((workers) => (
        <a key={workers} href={pageHref("what-if", { workers })}>
          {workers}
        </a>
      ))}
    </p>
  ) : (
    <p class="tools">
      {Object.entries(FIELDS).map(([name, label]) => (
        <label key={name}>
          {label}{" "}
          <input
            type="number"
            min={1}
            placeholder="unchanged"
            value={chosen[name] ?? ""}
            onInput={(event) => adjust({ [name]: event.currentTarget.value || undefined })}
          />
        </label>
      ))}
    </p>
  );
}

function Elsewhere({ forecast }: { forecast: Forecast }) {
  return (
    <>
      <Figures
        figures={{
          slots: `${forecast.workers} × ${forecast.slots}`,
          predicted: time(forecast.predictedSeconds),
          "of the simulated time": percent(forecast.predictedSeconds, forecast.simulatedSeconds),
          "lower bound": time(forecast.lowerBoundSeconds),
          moved: bytes(forecast.predictedBytesMoved),
          "peak data per worker": bytes(forecast.predictedPeakBytes),
        }}
      />
      <p class="quiet">The simulation uses the recorded run times and ignores contention for processors.</p>
    </>
  );
}
