import { bytes, count, duration, percent } from "../format";
import { Await, Figures, Notes, Table, TaskLink } from "../parts";
import { useAnswer } from "../useAnswer";
import { analysed, type View } from "../view";

export function CriticalPath(view: View) {
  const asked = useAnswer("profile", analysed(view));
  return (
    <Await asked={asked}>
      {({ criticalPath: path, ...profile }) => (
        <>
          <Figures
            figures={{
              took: duration(profile.wallMicros),
              "critical path": duration(path.runMicros),
              "tasks on it": count(path.tasks),
            }}
          />
          <p>Adding slots cannot make the graph faster than its critical path.</p>
          <Table
            title="If an operation were twice as fast"
            rows={profile.twiceAsFast}
            columns={[
              ["operation", (each) => each.operation],
              [">the path would be", (each) => duration(each.pathMicros)],
              [">shorter by", (each) => percent(path.runMicros - each.pathMicros, path.runMicros)],
            ]}
          />
          <Table
            title="The longest tasks on the path"
            rows={path.longest}
            columns={[
              ["task", (step) => <TaskLink name={step.key} />],
              ["operation", (step) => step.operation],
              [">ran", (step) => duration(step.runMicros)],
              ["worker", (step) => step.worker],
            ]}
          />
          <Table
            title="Time by operation"
            rows={profile.operations}
            columns={[
              ["operation", (each) => each.operation],
              [">tasks", (each) => count(each.tasks)],
              [">ran", (each) => duration(each.runMicros)],
              [">share", (each) => percent(each.runMicros, profile.runMicros)],
              [">longest", (each) => duration(each.longestMicros)],
              [">mean wait", (each) => duration(each.queuedMicros / each.tasks)],
              [">results", (each) => bytes(each.resultBytes)],
            ]}
          />
          <Notes notes={profile.notes} />
        </>
      )}
    </Await>
  );
}
