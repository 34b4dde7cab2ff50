package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SqlTextTest {
    @Test
    void placeholdersAndSemicolonsDoNotCountInStringsNamesAndComments() {
        for (String opaque : List.of(
                "'it''s {0};'",
                "\"{0};\"",
                "-- ' {0};\n",
                "/* /* */ {0}; */",
                "$$ ' {0}; $$",
                "$a$ $$ {0}; $a$",
                "e'\\' {0};'",
                "date'\\'")) {
            assertThat(SqlText.fill("{0} " + opaque + " {0}", List.of("$x"))).isEqualTo("$x " + opaque + " $x");
            assertThat(SqlText.statements("a " + opaque + " b;; /**/ c -- d"))
                    .containsExactly("a " + opaque + " b", "c");
        }
    }

    @Test
    void aScriptIsCompleteAtItsLastSemicolon() {
        assertThat(List.of("", "a; -- b", "a ';';")).allMatch(SqlText::isComplete);
        assertThat(List.of("a", "a ';", "a; /* ;", "a -- ;", "$$;")).noneMatch(SqlText::isComplete);
    }

    @Test
    void argumentsAndPlaceholdersMustMatch() {
        WithTables.assertRefused(() -> SqlText.fill("{1}", List.of("a")), "{1} has no argument");
        WithTables.assertRefused(() -> SqlText.fill("'{0}'", List.of("a")), "without quotes");
        WithTables.assertRefused(() -> SqlText.single("a; b"), "2 statements");
    }
}
