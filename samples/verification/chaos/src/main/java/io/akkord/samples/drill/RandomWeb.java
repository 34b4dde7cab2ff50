package io.akkord.samples.drill;

import io.akkord.api.Graph;
import io.akkord.api.Session;
import io.akkord.samples.crawl.Crawler;
import io.akkord.samples.crawl.Web;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Pages from 0 up: each links to two that nobody else need know, so that all can be reached, and to some by chance.
 *
 * @param trace what reading a page leaves
 */
public record RandomWeb(int pages, Trace trace) implements Web, DrillWork {

    private static final int BY_CHANCE = 4;

    @Override
    public List<Integer> links(int page) throws Exception {
        trace.leave(page);
        SplittableRandom random = new SplittableRandom(trace.seed() + page);
        List<Integer> links = new ArrayList<>(List.of(2 * page + 1, 2 * page + 2));
        links.removeIf(next -> next >= pages);
        random.ints(BY_CHANCE, 0, pages).forEach(links::add);
        return links;
    }

    @Override
    public Graph graph(Session akkord) {
        return Graph.of(Crawler.crawl(this, Set.of(), Set.of(0)));
    }

    @Override
    public int tasks() {
        return pages;
    }

    @Override
    public int wrong(Map<String, Object> outputs) {
        return outputs.get("result") instanceof Set<?> found ? Math.abs(pages - found.size()) : pages;
    }
}
