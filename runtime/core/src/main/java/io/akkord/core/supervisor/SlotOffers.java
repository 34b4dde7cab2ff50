package io.akkord.core.supervisor;

import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadUpdate;
import io.akkord.core.load.Offer;
import io.akkord.core.load.Requirement;
import io.akkord.core.load.WorkerLoad;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A graph's exchange with its coordinator's {@link ClusterLoad}. All changes of a decision are published together. */
final class SlotOffers {
    /** An offer that was of no use is not made again for this time, which doubles while the same offers keep being declined. */
    private static final long REFUSAL_NANOS = 300_000_000;

    private static final int MOST_DOUBLINGS = 4;

    private final List<Offer> returned = new ArrayList<>();
    private final Set<Offer> declined = new LinkedHashSet<>();
    private @Nullable Supplier<ClusterLoad.Account> opener;
    private ClusterLoad.@Nullable Account account;
    private Map<Requirement, Integer> toldWanted = Map.of();
    private Set<Offer> lapsed = Set.of();
    private long declinedAt;
    private int doublings;
    private boolean hasNews;

    /** The account is opened when the graph first has something to publish. */
    void connect(Supplier<ClusterLoad.Account> open) {
        opener = open;
    }

    List<Offer> take() {
        List<Offer> offers = account == null ? List.of() : account.takeOffers();
        hasNews |= !offers.isEmpty();
        return offers;
    }

    void giveBack(Offer offer) {
        returned.add(offer);
        hasNews = true;
    }

    void decline(Offer offer, long nowNanos) {
        if (declined.isEmpty()) {
            declinedAt = nowNanos;
            doublings = Math.min(doublings + 1, MOST_DOUBLINGS);
        }
        doublings = lapsed.contains(offer) ? doublings : 0;
        declined.add(offer);
        giveBack(offer);
    }

    boolean hasOldRefusals(long nowNanos) {
        return !declined.isEmpty() && nowNanos - declinedAt >= REFUSAL_NANOS << doublings;
    }

    void forgetRefusals() {
        hasNews |= !declined.isEmpty();
        lapsed = Set.copyOf(declined);
        declined.clear();
    }

    void publish(Map<WorkerLoad, Load> loads, Map<Requirement, Integer> wanted) {
        if (opener != null && (hasNews || !loads.isEmpty() || !wanted.equals(toldWanted))) {
            LoadUpdate update = new LoadUpdate(
                    loads,
                    List.copyOf(returned),
                    wanted,
                    declined.isEmpty() ? Set.of() : new LinkedHashSet<>(declined));
            returned.clear();
            toldWanted = wanted;
            hasNews = false;
            account = account == null ? opener.get() : account;
            account.update(update);
        }
    }

    void close() {
        opener = null;
        if (account != null) {
            account.close();
            account = null;
        }
    }
}
