import { Buttons } from "../Actions";
import { href } from "../address";
import { Chart, Sparkline } from "../Chart";
import { bytes, count, plural, roundDuration, second, sentence, sharing, told } from "../format";
import { GraphTable } from "../GraphTable";
import { Alert, Await, Figures, State, Table } from "../parts";
import type { Stream } from "../present";
import { usePushed } from "../usePushed";

const rate = (value: number) => value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 2 : 0 });
const time = (iso?: string) => (iso ? second(Date.parse(iso)) : "none");

export function Streams() {
  const asked = usePushed("streams");
  return (
    <>
      <h1>Streams</h1>
      <Await asked={asked}>
        {({ streams }) =>
          streams.length === 0 ? <p class="empty">There are no streams.</p> : <StreamTable streams={streams} />
        }
      </Await>
    </>
  );
}

function trend({ points }: Stream, gauge: "rate" | "lag"): [number, number][] {
  const top = Math.max(1, ...points.map((point) => point[gauge]));
  return points.map((point, index) => [index / Math.max(1, points.length - 1), point[gauge] / top]);
}

export function StreamTable({ streams }: { streams: Stream[] }) {
  return (
    <Table
      title={plural(streams.length, "stream")}
      rows={streams}
      columns={[
        [
          "name",
          ({ name, message }) => (
            <div>
              <a href={href({ page: "streams", stream: name })}>{name}</a>
              {message && <small>{sentence(message)}</small>}
            </div>
          ),
        ],
        ["state", (stream) => <State state={stream.state} />],
        [
          "records per second",
          (stream) => <Sparkline points={trend(stream, "rate")} label={told(stream.rate, rate)} />,
        ],
        ["lag", (stream) => <Sparkline points={trend(stream, "lag")} label={told(stream.lag, count)} />],
        ["watermark", (stream) => <time>{time(stream.watermark)}</time>],
        [">read", (stream) => told(stream.read, count)],
        [">written", (stream) => told(stream.written, count)],
      ]}
    />
  );
}

export function StreamPage({ name }: { name: string }) {
  const asked = usePushed("streams", { stream: name });
  const stream = asked.answer?.streams[0];
  return (
    <>
      <h1>
        {name} {stream && <State state={stream.state} />}
      </h1>
      <Await asked={asked}>
        {() => (stream ? <Details stream={stream} /> : <Alert>There is no such stream.</Alert>)}
      </Await>
    </>
  );
}

function Details({ stream }: { stream: Stream }) {
  const { points } = stream;
  const round = stream.rounds.at(-1);
  return (
    <>
      <p class="quiet">
        {stream.asOf ? `The metrics are as of ${time(stream.asOf)}.` : "There are no metrics yet."} To pause, resume or
        rewind the stream, use <code>akkord stream</code>.
      </p>
      {round && (
        <div class="heading">
          <p class="quiet">{sharing(round)}</p>
          {stream.state === "RUNNING" && <Buttons actions={["reassign"]} graph={round.graph} waits={[]} />}
        </div>
      )}
      {stream.message && <Alert>{sentence(stream.message)}</Alert>}
      <Figures
        figures={{
          "records per second": told(stream.rate, rate),
          lag: told(stream.lag, count),
          read: told(stream.read, count),
          written: told(stream.written, count),
          late: told(stream.late, count),
          poison: told(stream.poison, count),
          "state size": told(stream.stateBytes, bytes),
          watermark: time(stream.watermark),
        }}
      />
      <div class="charts">
        <Chart title="Records per second" points={points.map((point) => [point.millis, point.rate])} text={rate} />
        <Chart
          title="Lag, in offsets of the sources"
          points={points.map((point) => [point.millis, point.lag])}
          text={count}
        />
        <Chart
          title="Watermark behind the clock"
          points={points
            .map(({ millis, watermark }): [number, number] => [millis, millis - Date.parse(watermark)])
            .filter(([, delay]) => Number.isFinite(delay))}
          text={(millis) => roundDuration(1000 * millis)}
        />
      </div>
      <GraphTable title="The latest rounds" graphs={stream.rounds.slice(-5).reverse()} />
    </>
  );
}
