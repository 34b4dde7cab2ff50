package io.akkord.samples.crawl;

import io.akkord.api.Task;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads every page that can be reached, each once: a task a page, and a task that returns those that are next. */
public final class Crawler {

    private Crawler() {}

    /** The pages that were read, those that were found, and all that these lead to. */
    public static Task<Set<Integer>> crawl(Web web, Set<Integer> read, Set<Integer> found) {
        if (read.containsAll(found)) {
            return Task.literal(read);
        }
        var fresh = found.stream().filter(page -> !read.contains(page));
        var links = fresh.collect(Collectors.groupingBy(page -> page / 1000)).values().stream()
                .map(pages -> Task.flatMap(Crawler::links, Task.literal(web), Task.literal(pages)));
        Task<Set<Integer>> next = Task.gather(links.toList()).map(Crawler::union);
        Task<Set<Integer>> known = Task.call((a, b) -> union(List.of(a, b)), read, found);
        return Task.flatMap(Crawler::crawl, Task.literal(web), known, next);
    }

    /** Of a thousand pages at most, as a task cannot return any number of tasks. */
    public static Task<Set<Integer>> links(Web web, List<Integer> pages) {
        var each = pages.stream().map(page -> Task.call(Web::links, web, page).withKey("page-" + page));
        return Task.gather(each.toList()).map(Crawler::union);
    }

    public static Set<Integer> union(List<? extends Collection<Integer>> some) {
        return some.stream().flatMap(Collection::stream).collect(Collectors.toCollection(TreeSet::new));
    }
}
