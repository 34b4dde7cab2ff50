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
    void anyTextHasAnIdOfItsOwnThatStandsForIt() {
        List<String> names = List.of(
                "Order 7",
                "Order%207",
                "Order  7",
                "Order 7 ",
                "Order\u00a07",
                "a\nb",
                " ",
                "~ a",
                "x".repeat(121),
                "x".repeat(122),
                "😀".repeat(5000),
                " ".repeat(200));
        List<GraphId> ids = names.stream().map(GraphId::of).toList();

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(ids).allSatisfy(id -> assertThat(GraphId.of(id.value())).isEqualTo(id));
        assertThat(ids).filteredOn(GraphId::isTransient).containsExactly(GraphId.of("~ a"));
        assertThat(NAMES)
                .allSatisfy(name -> assertThat(GraphId.of(name).value()).isEqualTo(name));
    }

    @Test
    void theIdOfANameNeverChangesBecauseJournalsHoldIt() {
        assertThat(GraphId.of("Order 7").value()).isEqualTo("Order%207#918e62d2014d0c5dfc450537745c4b64");
    }

    @Test
    void anIdThatIsEmptyTooLongOrNoTextIsRefusedWithTheReason() {
        assertThatThrownBy(() -> new GraphId("")).hasMessageContaining("use 1 to 120");
        assertThatThrownBy(() -> new GraphId("ä".repeat(61))).hasMessageContaining("122 bytes");
        assertThatThrownBy(() -> new GraphId("a\nb")).hasMessageContaining("control character");
        assertThatThrownBy(() -> new GraphId("invoice-7 ")).hasMessageContaining("space");
        assertThatThrownBy(() -> new GraphId("a\ud800")).hasMessageContaining("surrogate");
    }
}
