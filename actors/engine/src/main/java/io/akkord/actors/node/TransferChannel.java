package io.akkord.actors.node;

import io.akkord.api.SettingsException;
import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.NodeAddresses;
import io.akkord.execution.transfer.ResultSource;
import io.akkord.execution.transfer.TransferClient;
import io.akkord.execution.transfer.TransferServer;
import java.io.IOException;
import java.time.Duration;

/** Both ends of the transfer channel with the limits that all nodes share. */
public final class TransferChannel {

    private static final int CONNECTIONS = 1024;
    private static final int FETCHES = 4;
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration READ = Duration.ofSeconds(30);

    private TransferChannel() {}

    /**
     * Starts to serve results.
     *
     * @throws SettingsException if the address cannot be listened on
     */
    public static TransferServer serve(NodeSettings.Transfer settings, ResultSource source) {
        try {
            return settings.range()
                    .listen(
                            settings.port(),
                            port -> TransferServer.start(
                                    NodeAddresses.of(settings.host(), port),
                                    settings.handshake(),
                                    source,
                                    CONNECTIONS));
        } catch (IOException e) {
            throw new SettingsException(settings.cannotListen(e));
        }
    }

    /** A client that fetches from any node. */
    public static TransferClient client(Handshake handshake) {
        return new TransferClient(handshake, FETCHES, CONNECT, READ);
    }
}
