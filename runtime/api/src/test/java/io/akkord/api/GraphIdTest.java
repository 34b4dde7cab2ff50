package io.akkord.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class GraphIdTest {

    private static final List<String> NAMES = List.of(
            "order:7",
            "order_3A7",
            "_order_3A7",
            "tenant/7",
            "ada+news@example.org",
            "..",
            "../x",
            "-",
            "a|b%41?#*\\",
            "~~",
            "~order:7",
            "Größe",
            "注文".repeat(20),
            "😀".repeat(30),
            "x".repeat(120),
            "/".repeat(120));

    @Test
    void everyNameHasAKeyOfItsOwnThatIsFitForAFileAndLeadsBack() {
        List<GraphId> ids = NAMES.stream().map(GraphId::new).toList();

        assertThat(ids).extracting(GraphId::key).doesNotHaveDuplicates();
        assertThat(ids).allSatisfy(id -> {
            assertThat(id.key()).matches("~?[A-Za-z0-9_][A-Za-z0-9._-]{0,179}").doesNotEndWith(".");
            assertThat(GraphId.ofKey(id.key())).isEqualTo(id);
        });
    }

    @Test
    void keysNeverChangeBecauseJournalsHoldThem() {
        assertThat(new GraphId("nightly_report.2-b").key()).isEqualTo("nightly_report.2-b");
        assertThat(new GraphId("~scratch").key()).isEqualTo("~scratch");
        assertThat(new GraphId("ada@example.org").key()).isEqualTo("_ada_40example.org");
        assertThat(new GraphId("?".repeat(60)).key()).isEqualTo("_-" + "Pz8_".repeat(20));
    }

    @Test
    void whatIsNoKeyIsRefused() {
        for (String word : List.of(".code", "_plain", "_a_3", "_a_3a", "_-!", "a b", "")) {
            assertThatThrownBy(() -> GraphId.ofKey(word)).isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Test
    void aNameThatIsEmptyTooLongOrNoTextIsRefusedWithTheReason() {
        assertThatThrownBy(() -> new GraphId("")).hasMessageContaining("use 1 to 120");
        assertThatThrownBy(() -> new GraphId("ä".repeat(61))).hasMessageContaining("122 bytes");
        assertThatThrownBy(() -> new GraphId("a\nb")).hasMessageContaining("control character");
        assertThatThrownBy(() -> new GraphId("invoice-7 ")).hasMessageContaining("space");
        assertThatThrownBy(() -> new GraphId("a\ud800")).hasMessageContaining("surrogate");
    }
}
