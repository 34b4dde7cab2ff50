/** What pages are made of. */

import type { ComponentChildren } from "preact";
import { pageHref } from "./address";
import { PHASES } from "./answers";
import { count, readable, sentence, shorten, sum } from "./format";
import type { Asked } from "./useAnswer";
import { useVisitor } from "./visitor";

export function Alert({ children }: { children: ComponentChildren }) {
  return (
    <p class="alert" role="alert">
      {children}
    </p>
  );
}

/** Shows an answer, and says plainly why there is none, or no newer one. */
export function Await<T>({ asked, children }: { asked: Asked<T>; children: (answer: T) => ComponentChildren }) {
  const { answer, trouble } = asked;
  return (
    <div aria-busy={asked.isStale}>
      {trouble && (
        <Alert>
          {trouble.passes
            ? `Updates are interrupted: ${trouble.message}. This page reconnects automatically.`
            : sentence(trouble.message)}
        </Alert>
      )}
      {answer === undefined ? !trouble && <p class="quiet">Loading…</p> : children(answer)}
    </div>
  );
}

/** A heading that begins with > is that of figures. */
export type Column<Row> = [heading: string, cell: (row: Row) => ComponentChildren];

export function Table<Row>(props: {
  title: string;
  rows: Row[];
  columns: Column<Row>[];
  marked?: (row: Row) => boolean;
}) {
  const kind = (heading: string) => (heading.startsWith(">") ? "figure" : undefined);
  return props.rows.length === 0 ? null : (
    <Scrolling title={props.title}>
      <table>
        <thead>
          <tr>
            {props.columns.map(([heading]) => (
              <th key={heading} class={kind(heading)}>
                {heading.replace(">", "")}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.rows.map((row, index) => (
            <tr key={index} aria-current={props.marked?.(row) || undefined}>
              {props.columns.map(([heading, cell]) => (
                <td key={heading} class={kind(heading)} data-label={heading.replace(">", "")}>
                  <div>{cell(row)}</div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </Scrolling>
  );
}

/** A titled part that may be wider than the screen. */
export function Scrolling({ title, children }: { title: string; children: ComponentChildren }) {
  return (
    <>
      <h2>{title}</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard scrolls only what has the focus */}
      <section class="scrolling" aria-label={title} tabIndex={0}>
        {children}
      </section>
    </>
  );
}

export function Figures({ figures }: { figures: Record<string, ComponentChildren> }) {
  return (
    <dl class="figures">
      {Object.entries(figures).map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Notes({ notes }: { notes: string[] }) {
  return (
    <>
      {notes.map((note) => (
        <p key={note} class="quiet">
          Note: {note}.
        </p>
      ))}
    </>
  );
}

export function State({ state }: { state: string }) {
  return (
    <span class="state" data-state={state}>
      {state === "BARRED" ? "SKIPPED" : state}
    </span>
  );
}

/** So many tasks in each phase. */
export function Progress({ counts }: { counts: number[] }) {
  const total = sum(counts);
  const parts = PHASES.map((phase, index) => ({ phase, tasks: counts[index] ?? 0 })).filter((part) => part.tasks > 0);
  const label = parts.map((part) => `${count(part.tasks)} ${part.phase}`).join(", ") || "no tasks";
  return (
    <div class="progress" role="img" aria-label={label} title={label}>
      {parts.map((part) => (
        <span key={part.phase} class={part.phase} style={{ flexGrow: part.tasks / total }} />
      ))}
    </div>
  );
}

export function Legend() {
  return (
    <p class="legend">
      {PHASES.map((phase) => (
        <span key={phase}>
          <i class={phase} /> {phase}
        </span>
      ))}
    </p>
  );
}

export function TaskLink({ name, task }: { name: string; task?: number }) {
  return (
    <a href={pageHref("task", { task: task ?? name })} title={name}>
      {shorten(readable(name), 60)}
    </a>
  );
}

export function Meter({ share, label }: { share: number; label: string }) {
  return (
    <div class="meter">
      <span>{label}</span>
      <i style={{ width: `${share * 60}%` }} />
    </div>
  );
}

/** Shows its children to visitors with full access, and tells the others how to get it. */
export function Restricted({ what, children }: { what: string; children: ComponentChildren }) {
  const { hasFullAccess, live } = useVisitor();
  return hasFullAccess ? (
    children
  ) : (
    <p class="empty">
      To see {what}, {live && "sign in with a token or "}run <code>akkord console --full-access</code>.
    </p>
  );
}
