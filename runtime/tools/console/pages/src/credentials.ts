/** The token stays in this tab until it is closed. A new tab of the same console asks the others for it. */

const NAME = "akkord-token";

const isServed = location.protocol.startsWith("http");

export function token(): string | null {
  return sessionStorage.getItem(NAME);
}

function adopt(next: string | null): void {
  if (next === null) {
    sessionStorage.removeItem(NAME);
  } else {
    sessionStorage.setItem(NAME, next);
  }
  location.reload();
}

/** Signs in, or out with null, in all tabs. */
export function changeToken(next: string | null): void {
  tabs?.postMessage({ token: next });
  adopt(next);
}

const tabs = isServed ? new BroadcastChannel(NAME) : undefined;

export function shareTokenWithTabs(): void {
  tabs?.addEventListener("message", ({ data }) => {
    if (data === "ask") {
      token() !== null && tabs.postMessage({ token: token() });
    } else if (data.token !== token()) {
      adopt(data.token);
    }
  });
  if (token() === null) {
    tabs?.postMessage("ask");
  }
}
