package io.akkord.cluster.cli.node;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.tls.Tokens;
import io.akkord.core.access.Right;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "token",
        description = {
            "Creates an access token for a user.",
            "The command writes the token to a file and prints a setting with the token's hash. Add that setting"
                    + " to the configuration of every coordinator."
        })
public final class TokenCommand implements Callable<Integer> {

    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "Sets the name of the user.")
    private String user = "";

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "Writes the token to this file, which must not exist yet.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path out;

    @Option(
            names = "--right",
            paramLabel = "RIGHT",
            description = "Sets the user's role: viewer, submitter or operator. Default: submitter.")
    private Right right = Right.SUBMITTER;

    public TokenCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        String hash = Tokens.make(user, out);
        context.terminal()
                .say("Give " + out + " to " + user
                        + ", for --token-file or AKKORD_TOKEN_FILE. The line below is not secret:"
                        + " add it to the settings of all coordinators, and restart them.");
        context.terminal()
                .data("akkord.access.users.\"" + user + "\" { right = " + right.word() + ", tokens += \"" + hash
                        + "\" }");
        return ExitCode.OK;
    }
}
