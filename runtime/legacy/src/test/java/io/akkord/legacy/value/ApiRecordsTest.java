package io.akkord.legacy.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Schedule;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.OldValues.StoredRecord;
import io.akkord.execution.value.ValueCodec;
import io.akkord.legacy.Release;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApiRecordsTest {

    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), ApiRecordsTest.class.getClassLoader());
    private static final ValueCodec OF_04 = CODEC.forGraph(Release.V0_4.conventions());
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @Test
    void aStoredScheduleKeepsItsMeaningAndItsBytes() {
        byte[] stored = OF_04.encode(
                new StoredRecord("io.akkord.api.Schedule", 0x3deddd02, List.of("0 0 0-5 1-7 * SAT", BERLIN)));
        Schedule explicit = new Schedule("0 0 0-5 1-7 * |SAT once", BERLIN);

        assertThat(CODEC.decode(stored)).isEqualTo(explicit);
        assertThat(OF_04.encode(explicit)).isEqualTo(stored);
    }

    @Test
    void aScheduleOfTodayIsNotConverted() {
        Schedule present = new Schedule("0 0-5 * * *", BERLIN);

        assertThat(CODEC.decode(CODEC.encode(present))).isEqualTo(present);
    }
}
