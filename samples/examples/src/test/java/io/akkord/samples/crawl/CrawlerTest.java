package io.akkord.samples.crawl;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrawlerTest {

    /** Page n links to 2n, 2n + 1 and back to the first. */
    record Tree(int pages) implements Web {

        @Override
        public List<Integer> links(int page) {
            return IntStream.of(1, 2 * page, 2 * page + 1)
                    .filter(next -> next <= pages)
                    .boxed()
                    .toList();
        }
    }

    @Test
    void everyPageThatCanBeReachedIsReadOnce() {
        try (Session inline = Akkord.inline()) {
            assertThat(inline.compute(Crawler.crawl(new Tree(3_000), Set.of(), Set.of(1))))
                    .containsExactlyElementsOf(
                            IntStream.rangeClosed(1, 3_000).boxed().toList());
        }
    }
}
