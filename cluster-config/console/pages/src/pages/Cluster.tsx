import { bytes } from "../format";
import { Await, State, Table } from "../parts";
import { useAnswer } from "../useAnswer";

/** What a node does not tell stays empty. */
const told = (value: number | undefined, text: (value: number) => string) => (value === undefined ? "" : text(value));

export function Cluster() {
  const asked = useAnswer("nodes", {}, { again: true });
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
              title="Nodes, as a coordinator sees them now"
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
    </>
  );
}
