package io.akkord.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.SettingsException;
import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.execution.handshake.SecretExchange;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {

    @TempDir
    Path home;

    private static boolean fit(ClusterSecret one, ClusterSecret other) {
        InetSocketAddress here = new InetSocketAddress("127.0.0.1", 1);
        SecretExchange connecting = SecretExchange.connecting(one, here);
        SecretExchange listening = SecretExchange.listening(other, here);
        try {
            listening.hear(connecting.say());
            connecting.hear(listening.say());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void thoseWhoStartAtOnceMakeOneSecretForTheirOwnerOnly() throws IOException {
        Path file = home.resolve("config/akkord/secret");
        List<ClusterSecret> all = IntStream.range(0, 16)
                .parallel()
                .mapToObj(i -> SecretFile.at(file).get())
                .toList();
        assertThat(all).allMatch(each -> fit(each, all.get(0)));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(file.getParent())) {
            assertThat(files).containsExactly(file);
        }
    }

    @Test
    void aNodeThatRunsTakesAnotherSecretAsSoonAsItIsThere() throws IOException {
        Path file = home.resolve("secret");
        Supplier<ClusterSecret> running = SecretFile.at(file);
        ClusterSecret first = running.get();
        assertThat(running.get()).isSameAs(first);
        Files.delete(file);
        ClusterSecret other = SecretFile.at(file).get();
        assertThat(fit(first, other)).isFalse();
        assertThat(fit(running.get(), other)).isTrue();
    }

    @Test
    void aSecretThatOthersCanReadIsNoneAndTheMessageSaysWhatToDo() throws IOException {
        Path file = home.resolve("secret");
        assertThat(SecretFile.at(file).get()).isNotNull();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> SecretFile.at(file).get())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("chmod g-w,o= " + file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        assertThat(SecretFile.at(file).get()).hasToString(file.toString());
    }

    @Test
    void aSecretThatCouldBeGuessedIsRefused() throws IOException {
        Path file = Files.writeString(home.resolve("secret"), "hunter2\n");
        assertThatThrownBy(() -> SecretFile.at(file).get())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("has 7 characters");
    }

    @Test
    void whereNoSecretCanBeMadeTheMessageNamesTheSetting() throws IOException {
        Path file = Files.writeString(home.resolve("file"), "").resolve("secret");
        assertThatThrownBy(() -> SecretFile.at(file).get())
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("AKKORD_SECRET_FILE");
    }
}
