package io.akkord.stream.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SettingsTest {

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "ACCEPTED"})
    void onlyAnOperatorAcceptsDuplicatesAndTheChoiceOfTheProgramReturnsAfterwards(Settings.Losses choice) {
        Settings program = new Settings(
                null, false, -1, choice, false, Optional.empty(), Optional.empty(), null, Optional.empty(), false);
        Settings accepted = program.acceptingOnce(true);

        assertThat(program.acceptsDuplicates()).isFalse();
        assertThat(accepted.acceptsDuplicates()).isTrue();
        assertThat(accepted.acceptsLosses()).isTrue();
        assertThat(accepted.acceptingOnce(false)).isEqualTo(program);
    }
}
