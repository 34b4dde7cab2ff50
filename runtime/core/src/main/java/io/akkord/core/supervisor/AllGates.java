package io.akkord.core.supervisor;

import io.akkord.core.collection.IntList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/** Several gates as one: a task passes those that guard it in their order. */
final class AllGates implements Gate {

    private final Gate[] all;

    AllGates(List<Gate> gates) {
        this.all = gates.toArray(Gate[]::new);
    }

    @Override
    public boolean guards(int task) {
        for (Gate gate : all) {
            if (gate.guards(task)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean lets(int task) {
        for (Gate gate : all) {
            if (gate.guards(task) && !gate.lets(task)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int[] drainOpened() {
        IntList opened = new IntList();
        for (Gate gate : all) {
            for (int task : gate.drainOpened()) {
                opened.add(task);
            }
        }
        return opened.toArray();
    }

    @Override
    public Optional<String> waitsFor() {
        for (Gate gate : all) {
            Optional<String> reason = gate.waitsFor();
            if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    @Override
    public void appended(int first) {
        for (Gate gate : all) {
            gate.appended(first);
        }
    }

    @Override
    public void ready(int task) {
        tell(task, Gate::ready);
    }

    @Override
    public void revived(int task) {
        tell(task, Gate::revived);
    }

    @Override
    public void attemptEnded(int task, int worker) {
        for (Gate gate : all) {
            if (gate.guards(task)) {
                gate.attemptEnded(task, worker);
            }
        }
    }

    private void tell(int task, ObjIntConsumer<Gate> news) {
        for (Gate gate : all) {
            if (gate.guards(task)) {
                news.accept(gate, task);
            }
        }
    }
}
