package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.table.internal.source.sql.SqlScript;
import java.util.List;
import org.junit.jupiter.api.Test;

class SqlScriptTest {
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
            assertThat(SqlScript.fill("{0} " + opaque + " {0}", List.of("$x"))).isEqualTo("$x " + opaque + " $x");
            assertThat(SqlScript.statements("a " + opaque + " b;; /**/ c -- d"))
                    .containsExactly("a " + opaque + " b", "c");
        }
    }

    @Test
    void aScriptIsCompleteAtItsLastSemicolon() {
        assertThat(List.of("", "a; -- b", "a ';';")).allMatch(SqlScript::isComplete);
        assertThat(List.of("a", "a ';", "a; /* ;", "a -- ;", "$$;")).noneMatch(SqlScript::isComplete);
    }

    @Test
    void argumentsAndPlaceholdersMustMatch() {
        WithTables.assertRefused(() -> SqlScript.fill("{1}", List.of("a")), "{1} has no argument");
        WithTables.assertRefused(() -> SqlScript.fill("'{0}'", List.of("a")), "without quotes");
        WithTables.assertRefused(() -> SqlScript.single("a; b"), "2 statements");
    }
}
