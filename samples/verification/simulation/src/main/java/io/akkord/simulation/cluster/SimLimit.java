package io.akkord.simulation.cluster;

import io.akkord.api.Limit;
import io.akkord.core.coordination.ArbiterClient;
import io.akkord.core.coordination.Permit;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayList;
import java.util.List;

/** The places of the one limit that simulated tasks name, given in order by an arbiter that never fails and knows who is dead. */
final class SimLimit {

    private final SimCluster cluster;
    private final List<Place> line = new ArrayList<>();

    private final class Place implements Permit {
        final SimWorker worker;
        final int size;
        boolean granted;
        boolean inUse;

        Place(SimWorker worker, int size) {
            this.worker = worker;
            this.size = size;
        }

        @Override
        public boolean isHeld() {
            return granted && line.contains(this);
        }

        @Override
        public boolean begin() {
            inUse = isHeld();
            return inUse;
        }

        @Override
        public boolean isInUse() {
            return inUse;
        }

        @Override
        public void end() {
            inUse = false;
            leave();
        }

        @Override
        public void leave() {
            if (!inUse && line.remove(this)) {
                grant();
            }
        }
    }

    SimLimit(SimCluster cluster) {
        this.cluster = cluster;
    }

    Permit ask(SimWorker worker, Limit limit) {
        Place place = new Place(worker, limit.size());
        line.add(place);
        cluster.time().after(SimRandom.MILLI, () -> beat(place));
        return place;
    }

    private void beat(Place place) {
        grant();
        if (line.contains(place)) {
            place.worker.hostAfter(0, place.worker::askFlush);
            cluster.time().after(ArbiterClient.BEAT_MILLIS * SimRandom.MILLI, () -> beat(place));
        }
    }

    private void grant() {
        line.removeIf(place -> !place.worker.isAlive());
        for (int i = 0; i < line.size() && i < line.get(i).size; i++) {
            Place place = line.get(i);
            place.granted = true;
            place.worker.hostAfter(0, place.worker::askFlush);
        }
    }
}
