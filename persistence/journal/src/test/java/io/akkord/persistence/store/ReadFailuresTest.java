package io.akkord.persistence.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadFailuresTest {

    @ParameterizedTest
    @ValueSource(strings = {"57014", "55P03", "40001", "40P01", "42501", "42P01", "58030", "08006", "XX000", "XX002"})
    void aStatementThatTheDatabaseDoesNotAnswerIsNoDamage(String state) {
        assertThat(isDamage(new SQLException("failed", state))).isFalse();
    }

    @Test
    void aFailureOfTheMachineIsNoDamage() {
        assertThat(List.of(
                        new IOException("IO error: journal/000005.sst: Too many open files"),
                        new IOException("IO error: journal/000005.sst: Input/output error"),
                        new FileNotFoundException("journal/000005.sst (Permission denied)"),
                        new SQLException("the pool has been closed"),
                        new OutOfMemoryError(),
                        new TimeoutException()))
                .noneMatch(ReadFailuresTest::isDamage);
    }

    @Test
    void bytesThatAreCorruptOrCannotBeDecodedAreDamage() {
        assertThat(List.of(
                        new IOException("Corruption: block checksum mismatch"),
                        new IOException("IO error: journal/000005.sst: Invalid argument"),
                        new SQLException("invalid page in block 7", "XX001"),
                        new IllegalArgumentException("a packed number is out of range")))
                .allMatch(ReadFailuresTest::isDamage);
    }

    private static boolean isDamage(Throwable cause) {
        return ReadFailures.isDamage(new IllegalStateException("the recovery failed", cause));
    }
}
