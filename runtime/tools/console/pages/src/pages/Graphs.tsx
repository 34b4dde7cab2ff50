import { useEffect, useState } from "preact/hooks";
import { BulkActions } from "../Actions";
import { type Address, adjust, href } from "../address";
import { count, plural } from "../format";
import { GraphTable } from "../GraphTable";
import { Alert, Await, State } from "../parts";
import type { Found } from "../present";
import type { Parameters } from "../source";
import { usePushed } from "../usePushed";
import { StreamTable } from "./Streams";

const TYPING_MILLIS = 200;
const PERIODS = { "At any time": "", "In the last hour": "60", "In the last day": "1440", "In the last week": "10080" };

/** The list of graphs, or of queries. The server searches and pages. */
export function Graphs({ address }: { address: Address }) {
  const isQueries = address.page === "queries";
  const [settled, setSettled] = useState(address);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(address), TYPING_MILLIS);
    return () => clearTimeout(timer);
  }, [address]);
  const filterOf = ({ search, state, owner, minutes }: Address): Parameters => ({
    scope: isQueries ? "QUERIES" : "JOBS",
    search,
    state,
    owner,
    minutes,
  });
  const asked = usePushed("graphs", { ...filterOf(settled), cursor: settled.cursor });
  const field = (name: string) => ({
    value: address[name] ?? "",
    onInput: (event: { currentTarget: { value: string } }) =>
      adjust({ [name]: event.currentTarget.value || undefined, cursor: undefined }),
  });
  return (
    <>
      <div class="heading">
        <h1>{isQueries ? "Queries" : "Graphs"}</h1>
        <BulkActions filter={filterOf(address)} />
      </div>
      <p class="tools filters">
        <input type="search" aria-label="Search" placeholder="Search names, programs and SQL" {...field("search")} />
        <input type="search" aria-label="Owner" placeholder="Owner" size={10} {...field("owner")} />
        <select aria-label="Submitted" {...field("minutes")}>
          {Object.entries(PERIODS).map(([name, minutes]) => (
            <option key={name} value={minutes}>
              {name}
            </option>
          ))}
        </select>
      </p>
      <Await asked={{ ...asked, isStale: asked.isStale || settled !== address }}>
        {(found) => <Results found={found} address={address} />}
      </Await>
      {!isQueries && settled.search && <MatchingStreams text={settled.search} />}
    </>
  );
}

function Results({ found, address }: { found: Found; address: Address }) {
  const [ticked, setTicked] = useState<string[]>([]);
  const tick = (id: string) =>
    setTicked(ticked.includes(id) ? ticked.filter((each) => each !== id) : [...ticked.slice(-1), id]);
  const counts = { ...(address.state ? { [address.state]: 0 } : {}), ...found.counts };
  return (
    <>
      <p class="tools chips">
        {Object.keys(counts)
          .sort()
          .map((state) => (
            <button
              key={state}
              type="button"
              aria-pressed={state === address.state}
              onClick={() => adjust({ state: state === address.state ? undefined : state, cursor: undefined })}
            >
              <State state={state} /> {count(counts[state] ?? 0)}
            </button>
          ))}
        {ticked.length === 1 && <span class="quiet">Select a second graph to compare them.</span>}
        {ticked.length === 2 && <a href={href({ one: ticked[0], other: ticked[1] })}>Compare</a>}
      </p>
      {found.unanswered > 0 && (
        <Alert>{plural(found.unanswered, "graph")} did not answer yet, so this list may be incomplete.</Alert>
      )}
      {found.total === 0 && <Nothing address={address} />}
      <GraphTable
        title={`${count(found.total)} found, newest first`}
        graphs={found.graphs}
        before={(graph) => (
          <input
            type="checkbox"
            aria-label={`Compare ${graph}`}
            title="Select two graphs to compare them"
            checked={ticked.includes(graph)}
            onChange={() => tick(graph)}
          />
        )}
      />
      <p class="tools">
        {address.cursor && <a href={href({ ...address, cursor: undefined })}>First page</a>}
        {found.next && (
          <a href={href({ ...address, cursor: found.next })} onClick={() => scrollTo(0, 0)}>
            Next page
          </a>
        )}
      </p>
    </>
  );
}

function Nothing({ address }: { address: Address }) {
  return address.search || address.state || address.owner || address.minutes ? (
    <p class="empty">
      No graph matches. If its history was pruned, <code>akkord status NAME</code> may still show its outcome.
    </p>
  ) : (
    <p class="empty">
      There are none yet. Start one with <code>{address.page === "queries" ? "akkord sql" : "akkord submit JAR"}</code>.
    </p>
  );
}

function MatchingStreams({ text }: { text: string }) {
  const streams = usePushed("streams").answer?.streams ?? [];
  return <StreamTable streams={streams.filter(({ name }) => name.toLowerCase().includes(text.toLowerCase()))} />;
}
