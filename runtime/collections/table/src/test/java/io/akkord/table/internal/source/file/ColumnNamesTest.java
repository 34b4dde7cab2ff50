package io.akkord.table.internal.source.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ColumnNamesTest {

    @Test
    void aQuotedCellIsNotCutInsideASurrogatePair() {
        String before = "x".repeat(56);

        assertThat(ColumnNames.quoted(before + "\ud83d\ude00 thanks")).isEqualTo("'" + before + "...'");
    }
}
