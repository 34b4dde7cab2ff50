import type { ComponentChildren } from "preact";
import { render } from "preact";
import { useEffect } from "preact/hooks";
import { type Address, href, useAddress } from "./address";
import { changeToken, shareTokenWithTabs, token } from "./credentials";
import { GraphPages } from "./GraphPages";
import { Cluster } from "./pages/Cluster";
import { Comparison } from "./pages/Comparison";
import { Graphs } from "./pages/Graphs";
import { Running } from "./pages/Running";
import { SignIn } from "./pages/SignIn";
import { StreamPage, Streams } from "./pages/Streams";
import { Await } from "./parts";
import type { Visitor } from "./present";
import { isReport } from "./source";
import { useAnswer } from "./useAnswer";
import { VisitorContext } from "./visitor";
import "./style.css";
import "./views.css";

const SECTIONS = ["Graphs", "Queries", "Streams", "Running", "Cluster"];

function Frame({ top, children }: { top?: ComponentChildren; children: ComponentChildren }) {
  return (
    <>
      <header>
        <strong>
          <svg viewBox="0 0 24 24" width="22" height="22" aria-hidden="true">
            <path d="M5 5L19 12L5 19" fill="none" stroke-width="2" />
            <path d="M5 5h0M19 12h0M5 19h0" stroke-width="8" stroke-linecap="round" />
          </svg>
          Akkord
        </strong>
        {top}
      </header>
      <main>{children}</main>
    </>
  );
}

function Navigation({ address, visitor }: { address: Address; visitor: Visitor }) {
  const current = SECTIONS.find((name) => name.toLowerCase() === address.page) ?? "Graphs";
  useEffect(() => {
    if (address.graph === undefined) {
      document.title = `${address.stream ?? current}: Akkord`;
    }
  }, [address]);
  return (
    <>
      <nav aria-label="Console">
        {SECTIONS.filter((name) => visitor.live || name !== "Running").map((name) => (
          <a key={name} href={href({ page: name.toLowerCase() })} aria-current={name === current || undefined}>
            {name}
          </a>
        ))}
      </nav>
      <span class="account">
        {visitor.user ? (
          <>
            {visitor.user} ({visitor.right}){" "}
            <button type="button" onClick={() => changeToken(null)}>
              Sign out
            </button>
          </>
        ) : visitor.live ? (
          <a href={href({ ...address, signIn: 1 })}>Sign in</a>
        ) : (
          "Closed journal"
        )}
      </span>
    </>
  );
}

function page(address: Address) {
  if (address.graph !== undefined) {
    return <GraphPages key={address.graph} address={address} />;
  }
  if (address.one !== undefined && address.other !== undefined) {
    return <Comparison key={location.hash} one={address.one} other={address.other} />;
  }
  switch (address.page) {
    case "cluster":
      return <Cluster />;
    case "running":
      return <Running />;
    case "streams":
      return address.stream ? <StreamPage key={address.stream} name={address.stream} /> : <Streams />;
    default:
      return <Graphs key={address.page} address={address} />;
  }
}

function Console({ address }: { address: Address }) {
  const asked = useAnswer("visitor", {});
  const visitor = asked.answer;
  return (
    <Frame top={visitor && <Navigation address={address} visitor={visitor} />}>
      {asked.trouble?.passes === false || (address.signIn && visitor && !visitor.user) ? (
        <SignIn refusal={asked.trouble?.message} />
      ) : (
        <Await asked={asked}>
          {(known) => <VisitorContext.Provider value={known}>{page(address)}</VisitorContext.Provider>}
        </Await>
      )}
    </Frame>
  );
}

function Root() {
  const address = useAddress();
  if (!isReport && (token() !== null || new URLSearchParams(location.search).has("key"))) {
    return <Console address={address} />;
  }
  return <Frame>{isReport ? <GraphPages address={address} /> : <SignIn />}</Frame>;
}

if (!isReport) {
  shareTokenWithTabs();
}
render(<Root />, document.body.appendChild(document.createElement("div")));
