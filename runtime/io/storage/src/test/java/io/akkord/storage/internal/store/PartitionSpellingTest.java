package io.akkord.storage.internal.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionSpellingTest {

    @Test
    void onlyValuesThatDifferInLetterCaseAloneAreEncoded() {
        List<String> paths = List.of("to=K%C3%B6ln/P.csv", "to=k%C3%B6ln/P.csv", "to=Bonn/P.csv", "a=B.csv");

        assertThat(paths)
                .map(PartitionSpelling.distinguishing(paths))
                .containsExactly("to=%4B%C3%B6ln/P.csv", "to=k%C3%B6ln/P.csv", "to=Bonn/P.csv", "a=B.csv");
    }
}
