package io.akkord.core.admin;

import io.akkord.api.ClusterUnavailableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A page of the result of a search, with the newest graph first.
 *
 * @param total the number of matches on all pages
 * @param counts the number of matches for each word of a state, if the search had named no states
 * @param next the cursor of the next page; empty on the last one
 * @param unanswered the number of graphs that did not answer, and so may be missing
 */
public record GraphPage(List<ListedGraph> graphs, int total, Map<String, Integer> counts, String next, int unanswered) {

    /** The limit of a reader who fetches all pages at once. Its later pages need not be newer than its first one. */
    static final int ALL_PAGES = Integer.MAX_VALUE;

    /** Gives the page behind a cursor. The empty cursor stands before the first page. */
    public interface Source {
        GraphPage search(GraphQuery query, String cursor, int limit);

        /** Gives the graphs of all pages. It searches again as long as that makes more graphs answer. */
        default GraphPage searchAll(GraphQuery query) {
            GraphPage page = search(query, "", ALL_PAGES);
            for (int before = Integer.MAX_VALUE; page.unanswered() > 0 && page.unanswered() < before; ) {
                before = page.unanswered();
                page = search(query, "", ALL_PAGES);
            }
            List<ListedGraph> all = new ArrayList<>(page.graphs());
            int unanswered = page.unanswered();
            while (!page.next().isEmpty()) {
                page = search(query, page.next(), ALL_PAGES);
                all.addAll(page.graphs());
                unanswered = Math.max(unanswered, page.unanswered());
            }
            return new GraphPage(all, all.size(), page.counts(), "", unanswered);
        }
    }

    /** Returns the graphs, or throws if some may be missing. */
    public List<ListedGraph> requireComplete() {
        if (unanswered > 0) {
            throw new ClusterUnavailableException(
                    unanswered + " of the graphs did not answer, so the search may have missed some; ask again,"
                            + " and then check the logs of the coordinators");
        }
        return graphs;
    }
}
