import type { Pushed } from "../answers";
import { bytes, instant, told } from "../format";
import { Await, State, Table } from "../parts";
import { usePushed } from "../usePushed";
import { useVisitor } from "../visitor";
import { Pools } from "./Pools";

export function Cluster() {
  const asked = usePushed("nodes");
  const measured = usePushed("cluster");
  const { live } = useVisitor();
  return (
    <>
      <h1>Cluster</h1>
      <Await asked={asked}>
        {({ nodes }) =>
          nodes.length === 0 ? (
            <p>
              This console shows a closed journal. For a cluster: <code>akkord console --cluster HOST:PORT</code>
            </p>
          ) : (
            <Table
              title="Nodes"
              rows={nodes}
              columns={[
                ["address", (node) => node.address],
                ["roles", (node) => node.roles.join(", ")],
                ["state", (node) => <State state={node.state} />],
                ["version", (node) => node.version],
                [">busy slots", (node) => (node.slots > 0 ? `${node.busySlots ?? "?"} of ${node.slots}` : "")],
                [">results", (node) => told(node.resultBytes, bytes)],
                [">spilled", (node) => told(node.spilledBytes, bytes)],
                [
                  ">heap",
                  (node) => told(node.heapBytes, (heap) => `${bytes(heap)} of ${told(node.heapLimitBytes, bytes)}`),
                ],
                [">heartbeat", (node) => told(node.heartbeatAgeMillis, (age) => `${age} ms ago`)],
              ]}
            />
          )
        }
      </Await>
      {live && <Pools />}
      <Await asked={{ ...measured, trouble: undefined }}>{(cluster) => <Measured {...cluster} />}</Await>
    </>
  );
}

function Measured({ views, changes }: Pushed["cluster"]) {
  return (
    <>
      <Table
        title="Connections, as each node last reported them"
        rows={views}
        columns={[
          ["node", (view) => view.node],
          ["at", (view) => <time>{instant(view.millis)}</time>],
          ["unreachable nodes", (view) => view.unreachable.join(", ") || <span class="quiet">none</span>],
        ]}
      />
      <Table
        title="Membership changes, newest first"
        rows={changes}
        columns={[
          ["time", (change) => <time>{instant(change.millis)}</time>],
          ["what", (change) => `${change.member} ${change.what}`],
          ["reported by", (change) => change.node],
        ]}
      />
      <Table
        title="Settings that differ from their defaults"
        rows={views.flatMap(({ node, settings }) => settings.map((setting) => ({ node, ...setting })))}
        columns={[
          ["node", (setting) => setting.node],
          ["key", (setting) => setting.key],
          ["value", (setting) => <code>{setting.value}</code>],
          ["from", (setting) => setting.origin],
        ]}
      />
    </>
  );
}
