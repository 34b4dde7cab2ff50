package io.akkord.samples.sensors;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SensorsOracleTest {

    private static final List<Reading> SENT = List.of(
            new Reading(1, 0, 0, 7, Reading.Fault.NONE),
            new Reading(1, 1, 1_000, 3, Reading.Fault.NONE),
            new Reading(1, 2, 2_000, 9, Reading.Fault.GARBLED));
    private static final String FIRST = "1,0,0,7,1,7";
    private static final String SECOND = "1,1,1000,3,2,6";

    @TempDir
    Path directory;

    @Test
    void rightTablesPassAndAMissingRowADoubledRowAWrongSumAndAMissingDeadLetterAreCounted() throws Exception {
        List<String> rows = List.of(FIRST, SECOND);
        Oracle.Written right = new Oracle.Written(
                rows, rows, List.of("1,0,2,10"), List.of("{\"kind\":\"POISON\",\"text\":\"#1-2#\"}"));
        Oracle.Written faulty =
                new Oracle.Written(List.of(FIRST), List.of(FIRST, SECOND, SECOND), List.of("1,0,2,11"), List.of());

        assertThat(Oracle.judge(directory, SENT, right, 2)).isEqualTo(new Oracle.Verdict(0, 0, 1, 0, List.of(1L, 1L)));
        assertThat(Oracle.judge(directory, SENT, faulty, 2)).isEqualTo(new Oracle.Verdict(1, 2, 1, 1, List.of(1L, 2L)));
    }
}
