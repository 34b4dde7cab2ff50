package io.akkord.samples.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.SweepReport;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import org.junit.jupiter.api.Test;

class HolidayTest {
    @Test
    void theSagaBooksEverythingOrNothing() {
        assertThat(Holiday.sweep(false).withMaxRuns(60).verify().points()).isGreaterThan(25);
    }

    @Test
    void aPaymentThatIgnoresItsTokenIsFoundAndTheCommandRepeatsThatRun() throws Exception {
        SweepReport.Violation found =
                Holiday.sweep(true).withMaxRuns(100).run().violations().get(0);

        assertThat(found.toString()).contains("Providers.charge", "payment, payment");
        assertThat(new TestTerminal().run(SweepCommand::new, "--bug", "--json", "--only", found.replay()))
                .isEqualTo(ExitCode.FAILED);
    }
}
