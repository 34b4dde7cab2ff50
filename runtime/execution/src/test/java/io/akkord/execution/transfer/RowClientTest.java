package io.akkord.execution.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.execution.handshake.Handshake;
import io.akkord.execution.handshake.SecretHandshake;
import io.akkord.execution.rows.FileRows;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A worker's requests for rows when its coordinator stops answering without closing its connections. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RowClientTest {

    private static final Handshake HANDSHAKE = SecretHandshake.ofThisProcess();
    private static final Duration FOR_EVER = Duration.ofHours(1);

    /** Coordinators in the order in which they are tried. */
    record Fixed(List<InetSocketAddress> find) implements RowClient.Servers {
        @Override
        public void doubt() {}
    }

    private static <T> Future<T> begin(Callable<T> request) {
        FutureTask<T> task = new FutureTask<>(request);
        TransferServer.daemon(task, "request").start();
        return task;
    }

    @Test
    void aLargeWriteThatTheCoordinatorDoesNotTakeTimesOut() throws IOException {
        try (SilentServer frozen = new SilentServer(HANDSHAKE)) {
            RowClient client = new RowClient(HANDSHAKE, new Fixed(List.of(frozen.address())), Duration.ofSeconds(3));
            assertThat(client.isUsed()).isTrue();

            assertThatThrownBy(() -> client.write("g/1", new byte[FileRows.MOST_BYTES], false, ""))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("Write timed out");
        }
    }

    @Test
    void anOpenRequestMovesToAnotherCoordinatorWhenItsOwnHasLeftTheCluster() throws Exception {
        try (SilentServer frozen = new SilentServer(HANDSHAKE);
                SilentServer other = new SilentServer(HANDSHAKE)) {
            RowClient client =
                    new RowClient(HANDSHAKE, new Fixed(List.of(frozen.address(), other.address())), FOR_EVER);
            client.delete("g/1");
            Future<Boolean> deleted = begin(() -> {
                client.delete("g/2");
                return true;
            });
            assertThat(frozen.askedAgain.get(30, TimeUnit.SECONDS)).isTrue();

            client.abandon(frozen.address());

            assertThat(deleted.get(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aRequestThatWaitsForTheHandshakeOfACoordinatorThatHasLeftMovesToAnother() throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SilentServer other = new SilentServer(HANDSHAKE)) {
            InetSocketAddress address = InetSocketAddress.createUnresolved("127.0.0.1", frozen.getLocalPort());
            RowClient client = new RowClient(HANDSHAKE, new Fixed(List.of(address, other.address())), FOR_EVER);
            Future<Boolean> isUsed = begin(client::isUsed);

            try (Socket accepted = frozen.accept()) {
                assertThat(accepted.isConnected()).isTrue();
                client.abandon(address);

                assertThat(isUsed.get(30, TimeUnit.SECONDS)).isTrue();
            }
        }
    }
}
