package io.akkord.persistence.schema;

import io.akkord.core.supervisor.event.GraphEvent;

/**
 * Version 1 of what a graph says again of itself. The state has a version of its own in its first byte. Never change a field
 * here.
 */
final class RestatementsV1 {

    private RestatementsV1() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(1, GraphEvent.ResultsCarried.class, ResultsCarried.class, ResultsCarried::of, ResultsCarried::event);
        all.writes(1, GraphEvent.GraphRestated.class, GraphRestated.class, GraphRestated::of, GraphRestated::event);
        all.writes(1, GraphEvent.RunBegan.class, RunBegan.class, RunBegan::of, RunBegan::event);
        all.writes(1, GraphEvent.RunInherited.class, RunInherited.class, RunInherited::of, RunInherited::event);
        all.writes(1, GraphEvent.RunRequested.class, RunRequested.class, RunRequested::of, RunRequested::event);
    }

    record ResultsCarried(
            long number,
            long cutBefore,
            int index,
            int[] tasks,
            int[] lengths,
            byte[] inline,
            boolean last,
            long wallMillis) {

        ResultsCarried {
            Columns.sameLength("ResultsCarried", tasks.length, lengths.length);
            Columns.filled("ResultsCarried", lengths, inline.length);
        }

        static ResultsCarried of(GraphEvent.ResultsCarried e) {
            GraphEvent.Carried carried = e.carried();
            return new ResultsCarried(
                    e.number(),
                    e.cutBefore(),
                    e.index(),
                    carried.tasks(),
                    carried.lengths(),
                    carried.inline(),
                    carried.last(),
                    e.wallMillis());
        }

        GraphEvent.ResultsCarried event() {
            return new GraphEvent.ResultsCarried(
                    number, cutBefore, index, new GraphEvent.Carried(tasks, lengths, inline, last), wallMillis);
        }
    }

    record GraphRestated(long number, int index, byte[] state, boolean last) {
        static GraphRestated of(GraphEvent.GraphRestated e) {
            return new GraphRestated(e.number(), e.index(), e.state(), e.last());
        }

        GraphEvent.GraphRestated event() {
            return new GraphEvent.GraphRestated(number, index, state, last);
        }
    }

    record RunBegan(long number, long epoch, long wallMillis) {
        static RunBegan of(GraphEvent.RunBegan e) {
            return new RunBegan(e.number(), e.epoch(), e.wallMillis());
        }

        GraphEvent.RunBegan event() {
            return new GraphEvent.RunBegan(number, epoch, wallMillis);
        }
    }

    record RunInherited(byte[] piece, boolean last) {
        static RunInherited of(GraphEvent.RunInherited e) {
            return new RunInherited(e.piece(), e.last());
        }

        GraphEvent.RunInherited event() {
            return new GraphEvent.RunInherited(piece, last);
        }
    }

    record RunRequested(String signal, byte[] tasks) {
        static RunRequested of(GraphEvent.RunRequested e) {
            return new RunRequested(e.signal(), e.tasks());
        }

        GraphEvent.RunRequested event() {
            return new GraphEvent.RunRequested(signal, tasks);
        }
    }
}
