package io.akkord.core.supervisor;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Tells workers where other workers are: only those that are named to them as sources, when they are named first, and
 * again when one of them has another address. Who gives results to whom is sparse in large clusters, so that all together
 * are told far less than everybody about everybody.
 */
final class PeerAddresses {

    private static final int[] NONE = {};

    /** Takes what one worker is to be told. */
    interface Consumer {
        void accept(int worker, List<WorkerAddress> addresses);
    }

    private final WorkerSessions sessions;

    PeerAddresses(WorkerSessions sessions) {
        this.sessions = sessions;
    }

    /** The addresses that a worker needs before it takes a message; noted as told. */
    List<WorkerAddress> before(WorkerSession to, ToWorker message) {
        List<WorkerAddress> addresses = new ArrayList<>();
        for (int source : sources(message)) {
            if (source >= 0 && source != to.worker && !to.knows(source)) {
                to.introduce(source);
                WorkerSession session = sessions.get(source);
                if (session != null) {
                    addresses.add(address(session));
                }
            }
        }
        return addresses;
    }

    private static int[] sources(ToWorker message) {
        return switch (message) {
            case ToWorker.Dispatch dispatch -> dispatch.sources();
            case ToWorker.DefineExchange exchange -> exchange.sources();
            case ToWorker.FetchInputs(var _, var sources) -> sources;
            case ToWorker.KeepResults(var _, var sources) -> sources;
            case ToWorker.OpenGraph _,
                    ToWorker.DefineOperations _,
                    ToWorker.DefineOptions _,
                    ToWorker.DefineWorkers _,
                    ToWorker.MoveInputs _,
                    ToWorker.SupplyInputs _,
                    ToWorker.Release _,
                    ToWorker.Cancel _,
                    ToWorker.Retract _,
                    ToWorker.HandBack _,
                    ToWorker.MayLeave _,
                    ToWorker.RemainingWork _,
                    ToWorker.Recorded _,
                    ToWorker.CloseGraph _,
                    ToWorker.Answer _,
                    ToWorker.EarlierTries _,
                    ToWorker.Recall _,
                    ToWorker.ForgetExchange _,
                    ToWorker.Unwanted _,
                    ToWorker.Yield _,
                    ToWorker.ReportRetries _,
                    ToWorker.OpenBranch _,
                    ToWorker.RecordedDigests _ -> message instanceof ToWorker.MoveInputs moves ? moves.sources() : NONE;
        };
    }

    /** A worker is linked anew: whoever was named it as a source is told where it is. */
    void forEachWhoKnows(int worker, Consumer consumer) {
        WorkerSession session = sessions.get(worker);
        for (WorkerSession other : sessions.all()) {
            if (session != null && other.knows(worker)) {
                consumer.accept(other.worker, List.of(address(session)));
            }
        }
    }

    private static WorkerAddress address(WorkerSession session) {
        WorkerInfo info = session.info;
        return new WorkerAddress(
                session.worker,
                info.workerId(),
                info.incarnation(),
                info.path(),
                info.transferHost(),
                info.transferPort());
    }
}
