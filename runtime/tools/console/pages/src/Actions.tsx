/** The buttons that change graphs. They are not hidden by right, because the cluster decides, and says why it refuses. */

import { useState } from "preact/hooks";
import { ACTIONS, type Action, ActionDialog } from "./ActionDialog";
import type { Activity, Wait } from "./present";
import type { Parameters } from "./source";
import { useVisitor } from "./visitor";

function applicable({ condition, endedMillis, retryingCount }: Activity): Action[] {
  if (endedMillis || condition === "DAMAGED") {
    return condition === "FAILED" ? ["retry"] : [];
  }
  const isPaused = condition === "PAUSED";
  const all: (Action | false)[] = [
    condition === "WAITS-FOR-CODE" && "accept",
    retryingCount > 0 && !isPaused && "retry",
    "signal",
    isPaused ? "resume" : "pause",
    "reassign",
    "cancel",
  ];
  return all.filter((action) => action !== false);
}

export function GraphActions({ activity }: { activity: Activity }) {
  return <Buttons actions={applicable(activity)} graph={activity.graph} waits={activity.waiting} />;
}

export function Buttons({ actions, graph, waits }: { actions: Action[]; graph: string; waits: Wait[] }) {
  const [action, setAction] = useState<Action | undefined>(undefined);
  return !useVisitor().hasFullAccess ? null : (
    <div class="tools">
      {actions.map((each) => (
        <button key={each} type="button" onClick={() => setAction(each)}>
          {ACTIONS[each].title}
        </button>
      ))}
      {action && (
        <ActionDialog
          action={action}
          target={graph}
          waits={waits.filter((wait) => wait.signal)}
          onClose={() => setAction(undefined)}
        />
      )}
    </div>
  );
}

export function BulkActions({ filter }: { filter: Parameters }) {
  const [action, setAction] = useState<Action | undefined>(undefined);
  const { hasFullAccess, live } = useVisitor();
  return !hasFullAccess || !live ? null : (
    <div class="tools">
      <select
        aria-label="Act on all matches"
        value={action ?? ""}
        onChange={(event) => setAction(event.currentTarget.value as Action)}
      >
        <option value="">Act on all matches…</option>
        {Object.entries(ACTIONS).map(([name, { title }]) => (
          <option key={name} value={name}>
            {title}
          </option>
        ))}
      </select>
      {action && <ActionDialog action={action} target={filter} waits={[]} onClose={() => setAction(undefined)} />}
    </div>
  );
}
