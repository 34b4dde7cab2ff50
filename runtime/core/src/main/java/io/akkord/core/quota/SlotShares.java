package io.akkord.core.quota;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the slots of one owner among their graphs, max-min fairly; where there are too few, those that came first go first.
 *
 * <p>Invariant: a slot is given to one graph only when the other has said that it knows its smaller share, and has let go. So shares and
 * reports may be late or lost. Costs n log n for n graphs.
 */
final class SlotShares {

    private static final class Claim {
        int wanted;
        Share share;
        /** The most that it may be using. */
        int occupied;

        Claim(Share share) {
            this.share = share;
        }
    }

    private final Map<String, Claim> claims = new LinkedHashMap<>();
    private int quota;

    /** The shares that are news, by graph: those that have changed, and that of a supervisor which knows another. */
    Map<String, Share> report(String graph, Usage.Slots slots) {
        Claim claim = claims.computeIfAbsent(graph, first -> new Claim(slots.share()));
        int wanted = slots.wantsMore() ? slots.quota() : slots.taken();
        int inUse = Math.max(slots.share().slots(), slots.taken());
        boolean isInformed = slots.share().equals(claim.share);
        int occupied = isInformed ? inUse : Math.max(claim.occupied, inUse);
        boolean isNews = wanted != claim.wanted || occupied != claim.occupied || quota != slots.quota();
        claim.wanted = wanted;
        claim.occupied = occupied;
        quota = slots.quota();
        Map<String, Share> news = isNews ? divide() : new LinkedHashMap<>();
        if (!isInformed) {
            news.put(graph, claim.share);
        }
        return news;
    }

    /** The slots that the graphs use or were given. */
    int occupied() {
        return claims.values().stream().mapToInt(claim -> claim.occupied).sum();
    }

    /** The shares that change without this graph. */
    Map<String, Share> remove(String graph) {
        return claims.remove(graph) == null ? Map.of() : divide();
    }

    private Map<String, Share> divide() {
        List<Map.Entry<String, Claim>> byWant = claims.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> each.getValue().wanted))
                .toList();
        int free =
                quota - claims.values().stream().mapToInt(each -> each.occupied).sum();
        int left = quota;
        Map<String, Share> changed = new LinkedHashMap<>();
        for (int i = 0; i < byWant.size(); i++) {
            Claim claim = byWant.get(i).getValue();
            int others = byWant.size() - i - 1;
            int fair = Math.min(claim.wanted, (left + others) / (others + 1));
            int share = Math.min(fair, claim.occupied + Math.max(0, free));
            left -= fair;
            free -= Math.max(0, share - claim.occupied);
            claim.occupied = Math.max(claim.occupied, share);
            if (share != claim.share.slots()) {
                claim.share = new Share(claim.share.number() + 1, share);
                changed.put(byWant.get(i).getKey(), claim.share);
            }
        }
        return changed;
    }
}
