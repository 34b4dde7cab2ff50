package io.akkord.persistence.schema;

import io.akkord.core.catalogue.CatalogueEvent;
import java.util.List;

/** The journal of the catalogue. */
public final class CatalogueEventSchema {

    public static final EventSchema<CatalogueEvent> INSTANCE = schema();

    private CatalogueEventSchema() {}

    private static EventSchema<CatalogueEvent> schema() {
        SchemaTable<CatalogueEvent> all = new SchemaTable<>();
        all.writes(1, CatalogueEvent.GraphOpened.class, GraphOpenedV1.class, GraphOpenedV1::of, GraphOpenedV1::event);
        all.writes(1, CatalogueEvent.GraphClosed.class, GraphClosedV1.class, GraphClosedV1::of, GraphClosedV1::event);
        all.writes(
                1,
                CatalogueEvent.GraphForgotten.class,
                GraphForgottenV1.class,
                GraphForgottenV1::of,
                GraphForgottenV1::event);
        all.writes(
                1,
                CatalogueEvent.CatalogueStarted.class,
                CatalogueStartedV1.class,
                CatalogueStartedV1::of,
                CatalogueStartedV1::event);
        all.writes(
                1,
                CatalogueEvent.CatalogueRestated.class,
                CatalogueRestatedV1.class,
                CatalogueRestatedV1::of,
                CatalogueRestatedV1::event);
        all.writes(
                1,
                CatalogueEvent.GraphsCharged.class,
                GraphsChargedV1.class,
                GraphsChargedV1::of,
                GraphsChargedV1::event);
        all.writes(
                1,
                CatalogueEvent.CatalogueIndexed.class,
                CatalogueIndexedV1.class,
                CatalogueIndexedV1::of,
                CatalogueIndexedV1::event);
        return all;
    }

    record GraphOpenedV1(String id, long wallMillis) {
        static GraphOpenedV1 of(CatalogueEvent.GraphOpened e) {
            return new GraphOpenedV1(e.id(), e.wallMillis());
        }

        CatalogueEvent.GraphOpened event() {
            return new CatalogueEvent.GraphOpened(id, wallMillis);
        }
    }

    record GraphClosedV1(String id, String outcome, long wallMillis) {
        static GraphClosedV1 of(CatalogueEvent.GraphClosed e) {
            return new GraphClosedV1(e.id(), e.outcome(), e.wallMillis());
        }

        CatalogueEvent.GraphClosed event() {
            return new CatalogueEvent.GraphClosed(id, outcome, wallMillis);
        }
    }

    record GraphForgottenV1(String id, long wallMillis) {
        static GraphForgottenV1 of(CatalogueEvent.GraphForgotten e) {
            return new GraphForgottenV1(e.id(), e.wallMillis());
        }

        CatalogueEvent.GraphForgotten event() {
            return new CatalogueEvent.GraphForgotten(id, wallMillis);
        }
    }

    record GraphsChargedV1(List<String> ids, List<String> owners, long[] bytes) {

        GraphsChargedV1 {
            Columns.sameLength("GraphsCharged", ids.size(), owners.size(), bytes.length);
        }

        static GraphsChargedV1 of(CatalogueEvent.GraphsCharged e) {
            return new GraphsChargedV1(e.ids(), e.owners(), e.bytes());
        }

        CatalogueEvent.GraphsCharged event() {
            return new CatalogueEvent.GraphsCharged(ids, owners, bytes);
        }
    }

    record CatalogueStartedV1(long epoch, String node, long wallMillis) {
        static CatalogueStartedV1 of(CatalogueEvent.CatalogueStarted e) {
            return new CatalogueStartedV1(e.epoch(), e.node(), e.wallMillis());
        }

        CatalogueEvent.CatalogueStarted event() {
            return new CatalogueEvent.CatalogueStarted(epoch, node, wallMillis);
        }
    }

    record CatalogueIndexedV1(long wallMillis) {
        static CatalogueIndexedV1 of(CatalogueEvent.CatalogueIndexed e) {
            return new CatalogueIndexedV1(e.wallMillis());
        }

        CatalogueEvent.CatalogueIndexed event() {
            return new CatalogueEvent.CatalogueIndexed(wallMillis);
        }
    }

    record CatalogueRestatedV1(
            int part,
            int parts,
            long epoch,
            List<String> open,
            long[] openMillis,
            List<String> closed,
            List<String> outcomes,
            long[] closedMillis) {
        CatalogueRestatedV1 {
            Columns.sameLength("CatalogueRestated", open.size(), openMillis.length);
            Columns.sameLength("CatalogueRestated", closed.size(), outcomes.size(), closedMillis.length);
        }

        static CatalogueRestatedV1 of(CatalogueEvent.CatalogueRestated e) {
            return new CatalogueRestatedV1(
                    e.part(),
                    e.parts(),
                    e.epoch(),
                    e.open(),
                    e.openMillis(),
                    e.closed(),
                    e.outcomes(),
                    e.closedMillis());
        }

        CatalogueEvent.CatalogueRestated event() {
            return new CatalogueEvent.CatalogueRestated(
                    part, parts, epoch, open, openMillis, closed, outcomes, closedMillis);
        }
    }
}
