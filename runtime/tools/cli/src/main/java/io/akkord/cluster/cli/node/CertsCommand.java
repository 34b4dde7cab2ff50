package io.akkord.cluster.cli.node;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.tls.CertificateFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "certs",
        description = {
            "Creates or renews TLS certificates.",
            "By default, the command creates a private certificate authority (CA) and a node certificate"
                    + " as PEM files. Pass the certificate directory to other commands with --certs."
        })
public final class CertsCommand implements Callable<Integer> {

    private final CommandContext context;

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Writes the certificate files to this directory.")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private Path out;

    @Option(
            names = "--host",
            split = ",",
            paramLabel = "NAME",
            description = "Lists the host names and IP addresses for which the certificate is valid. Loopback is"
                    + " always included. *.DOMAIN matches every name directly below DOMAIN.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--ca",
            paramLabel = "DIR",
            description = "Signs the certificate with the existing CA in this directory. Default: a new CA, or the CA"
                    + " in --out when renewing.")
    private @Nullable Path authority;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Creates a client certificate that identifies this user and cannot start a node. This option"
                    + " requires --ca.")
    private @Nullable String user;

    @Option(
            names = "--renew",
            description = "Replaces the certificate in --out with a new certificate for the same names. Running nodes"
                    + " load the renewed certificate without a restart.")
    private boolean renew;

    public CertsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Terminal terminal = context.terminal();
        if (user != null) {
            return makeFor(user, terminal);
        }
        if (renew) {
            CertificateFiles.renew(out, hosts, authority == null ? out : authority);
            terminal.say(
                    "Renewed node.pem and node-key.pem in " + out + ": nodes that read them there need no restart.");
            terminal.data(out);
            return ExitCode.OK;
        }
        CertificateFiles.make(out, hosts, Optional.ofNullable(authority));
        terminal.say("Created ca.pem, node.pem and node-key.pem in " + out + ": copy these three files to each node.");
        if (authority == null) {
            terminal.say("ca-key.pem can sign certificates that every node trusts: store it separately.");
        }
        terminal.say("next: akkord node --role coordinator --certs " + out);
        terminal.data(out);
        return ExitCode.OK;
    }

    private int makeFor(String name, Terminal terminal) {
        if (authority == null || renew) {
            throw new SettingsException(
                    renew
                            ? "--renew keeps the user of a certificate; leave out --user"
                            : "--user needs the cluster's certificate authority; specify its directory with --ca DIR");
        }
        CertificateFiles.makeForUser(out, name, hosts, authority);
        terminal.say("Created the certificate of " + name + " in " + out
                + ", for --certs. Coordinators need the setting: akkord.access.users.\"" + name
                + "\".right = submitter");
        terminal.data(out);
        return ExitCode.OK;
    }
}
