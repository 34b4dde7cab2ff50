import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { GraphActions } from "./Actions";
import { type Address, href, pageHref, wholeNumber } from "./address";
import type { Run } from "./answers";
import { second, sharing } from "./format";
import { CriticalPath } from "./pages/CriticalPath";
import { Failures } from "./pages/Failures";
import { Journal } from "./pages/Journal";
import { Log } from "./pages/Log";
import { Overview } from "./pages/Overview";
import { Structure } from "./pages/Structure";
import { Task } from "./pages/Task";
import { Timeline } from "./pages/Timeline";
import { Values } from "./pages/Values";
import { WhatIf } from "./pages/WhatIf";
import { Workers } from "./pages/Workers";
import { Alert, Await, State } from "./parts";
import { Slider } from "./Slider";
import { isReport } from "./source";
import { useAnswer } from "./useAnswer";
import { usePushed } from "./usePushed";
import type { View } from "./view";
import { useVisitor } from "./visitor";

interface Page {
  title: string;
  Body: ComponentType<View>;
  isAnalysis?: boolean;
}

const OVERVIEW: Page = { title: "Overview", Body: Overview };

const PAGES = new Map<string, Page>([
  ["overview", OVERVIEW],
  ["values", { title: "Values", Body: Values }],
  ["log", { title: "Log", Body: Log }],
  ["graph", { title: "Graph", Body: Structure }],
  ["timeline", { title: "Timeline", Body: Timeline }],
  ["workers", { title: "Workers", Body: Workers, isAnalysis: true }],
  ["path", { title: "Critical path", Body: CriticalPath, isAnalysis: true }],
  ["what-if", { title: "What if", Body: WhatIf }],
  ["failures", { title: "Failures", Body: Failures, isAnalysis: true }],
  ["journal", { title: "Journal", Body: Journal }],
  ["task", { title: "Task", Body: Task, isAnalysis: true }],
]);

export function GraphPages({ address }: { address: Address }) {
  const pushed = usePushed("version", { graph: address.graph });
  const version = pushed.answer?.version;
  const again = (run: Run) => run.behind === true || (!run.damage && run.last < (version ?? 0));
  const asked = useAnswer("run", { graph: address.graph }, { version, again });
  return (
    <Await asked={{ ...asked, trouble: pushed.trouble ?? asked.trouble, isStale: asked.isStale && !asked.answer }}>
      {(run) => <AtMoment address={address} run={run} />}
    </Await>
  );
}

/** Without a choice the last event, so that the pages follow a graph that runs. */
function chosen(run: Run, text: string | undefined): number {
  const at = Math.max(run.first, Math.min(run.last, wholeNumber(text) ?? run.last));
  return run.stops?.findLast((stop) => stop <= at) ?? at;
}

function AtMoment({ address, run }: { address: Address; run: Run }) {
  const { live } = useVisitor();
  const pages = new Map([...PAGES].filter(([name]) => (name !== "log" || live) && (name !== "values" || !isReport)));
  const page = pages.get(address.page ?? "") ?? OVERVIEW;
  const at = chosen(run, address.at);
  const asked = useAnswer("moment", { graph: run.graph, at });
  const follows = live && address.at === undefined;
  const present = usePushed("activity", { graph: run.graph }, follows);
  const activity = follows && !present.trouble ? present.answer : undefined;
  const word = activity?.condition ?? (present.isStale ? undefined : asked.answer?.condition);
  useEffect(() => {
    document.title = `${run.graph}: ${page.title}`;
  }, [run.graph, page]);
  return (
    <>
      <div class="heading" aria-busy={present.isStale}>
        <div>
          <h1>
            {run.query && "Query "}
            {run.graph} {word && <State state={word} />}
          </h1>
          <Origin run={run} />
          {follows && present.answer && <p class="quiet">{sharing(present.answer)}</p>}
        </div>
        {follows && present.answer && !run.stream && <GraphActions activity={present.answer} />}
      </div>
      {run.damage && <Alert>{run.damage}</Alert>}

      <nav aria-label="Pages of the graph" class="tabs">
        {[...pages].map(([name, each]) => (
          <a key={name} href={pageHref(name)} aria-current={each === page ? "page" : undefined}>
            {each.title}
          </a>
        ))}
      </nav>
      <Slider run={run} at={at} follows={address.at === undefined} millis={asked.answer?.storedMillis} />
      {follows && present.trouble && <Alert>The current activity is unavailable: {present.trouble.message}.</Alert>}
      {isReport && page.isAnalysis && at < run.last && (
        <p class="quiet">A report includes this page only as of the last event.</p>
      )}
      <Await asked={asked}>
        {(moment) => <page.Body address={address} run={run} moment={moment} activity={activity} />}
      </Await>
    </>
  );
}

function Origin({ run }: { run: Run }) {
  return (
    <p class="quiet">
      {run.submittedMillis > 0 && `Submitted ${second(run.submittedMillis)}`}
      {run.owner && ` by ${run.owner} with ${run.program}`}
      {run.stream && !isReport && (
        <>
          , as a round of the stream <a href={href({ page: "streams", stream: run.stream })}>{run.stream}</a>
        </>
      )}
    </p>
  );
}
