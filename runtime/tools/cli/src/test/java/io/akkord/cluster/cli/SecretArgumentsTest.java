package io.akkord.cluster.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretArgumentsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--set akkord.journal.postgresql.password=Zebra!x",
                "--set akkord.journal.postgresql.password:Zebra",
                "--set akkord.journal.postgresql.password Zebra",
                "--set akkord.journal.postgresql.url=postgresql://ada:Zebra@127.0.0.1/akkord",
                "--set Zebra",
                "--sett akkord.journal.postgresql.password=Zebra",
                "--password Zebra",
                "--port=postgresql://ada:Zebra@127.0.0.1/akkord"
            })
    void aWrongArgumentIsRefusedWithoutItsSecret(String arguments) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(said, true, UTF_8);
        CommandContext context = new CommandContext(new Terminal(stream, stream, false, false), (config, addresses) -> {
            throw new AssertionError("nothing is to be connected");
        });

        int code = Main.run(context, ("--verbose doctor --role coordinator " + arguments).split(" "));

        assertThat(code).isEqualTo(ExitCode.USAGE);
        assertThat(said.toString(UTF_8)).isNotBlank().doesNotContain("Zebra");
    }
}
