package io.akkord.execution.handshake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SecretExchangeTest {

    private static final InetSocketAddress HERE = new InetSocketAddress("127.0.0.1", 2551);
    private static final ClusterSecret OURS = ClusterSecret.of(ClusterSecret.random(), "ours");
    private static final ClusterSecret THEIRS = ClusterSecret.of(ClusterSecret.random(), "theirs");

    /** Hands over what each end says until both are done. */
    private static void talk(SecretExchange connecting, SecretExchange listening) throws IOException {
        while (!connecting.isDone() || !listening.isDone()) {
            boolean speaks = connecting.awaited() == 0 && !connecting.isDone();
            SecretExchange hearer = speaks ? listening : connecting;
            byte[] words = (speaks ? connecting : listening).say();
            assertThat(words).hasSize(hearer.awaited());
            hearer.hear(words);
        }
    }

    @Test
    void thoseWhoKnowTheSameSecretLetEachOtherIn() throws IOException {
        talk(SecretExchange.connecting(OURS, HERE), SecretExchange.listening(OURS, HERE));
    }

    @Test
    void whoKnowsAnotherSecretIsToldHowToGetIn() {
        assertThatThrownBy(() -> talk(SecretExchange.connecting(THEIRS, HERE), SecretExchange.listening(OURS, HERE)))
                .isInstanceOf(NotAdmittedException.class)
                .hasMessageContaining("theirs")
                .hasMessageContaining("AKKORD_SECRET_FILE");
    }

    @Test
    void whoPretendsToKnowTheSecretIsNotLetIn() throws IOException {
        SecretExchange listening = SecretExchange.listening(OURS, HERE);
        listening.hear(SecretExchange.connecting(THEIRS, HERE).say());
        listening.say();
        assertThatThrownBy(() -> listening.hear(new byte[listening.awaited()]))
                .isInstanceOf(NotAdmittedException.class)
                .hasMessageContaining("ours");
        assertThat(listening.isDone()).isFalse();
    }

    @Test
    void aPeerThatHangsUpMayOnlyHaveStoppedWaiting() throws IOException {
        SecretExchange listening = SecretExchange.listening(OURS, HERE);
        listening.hear(SecretExchange.connecting(OURS, HERE).say());
        listening.say();
        assertThat(listening.brokenOff().orElseThrow()).hasMessageContainingAll("answered too late", "ours");
    }

    @Test
    void whatWasSaidOnceIsOfNoUseLater() throws IOException {
        SecretExchange first = SecretExchange.connecting(OURS, HERE);
        byte[] hello = first.say();
        SecretExchange heard = SecretExchange.listening(OURS, HERE);
        heard.hear(hello);
        first.hear(heard.say());
        byte[] proof = first.say();

        SecretExchange later = SecretExchange.listening(OURS, HERE);
        later.hear(hello);
        later.say();
        assertThatThrownBy(() -> later.hear(proof)).isInstanceOf(NotAdmittedException.class);
    }

    @Test
    void nobodyCanPassTheExchangeOnFromThePortOfADeadNodeToALivingOne() {
        InetSocketAddress dead = new InetSocketAddress("127.0.0.1", 2552);
        assertThatThrownBy(() -> talk(SecretExchange.connecting(OURS, dead), SecretExchange.listening(OURS, HERE)))
                .isInstanceOf(NotAdmittedException.class);
    }

    @Test
    void noBytesButTheRightOnesGetIn() {
        Random random = new Random(7);
        for (int i = 0; i < 1_000; i++) {
            SecretExchange listening = SecretExchange.listening(OURS, HERE);
            byte[] hello = i % 2 == 0 ? SecretExchange.connecting(OURS, HERE).say() : new byte[36];
            if (i % 2 == 1) {
                random.nextBytes(hello);
            }
            assertThatThrownBy(() -> {
                        listening.hear(hello);
                        listening.say();
                        byte[] proof = new byte[listening.awaited()];
                        random.nextBytes(proof);
                        listening.hear(proof);
                    })
                    .isInstanceOf(NotAdmittedException.class);
        }
    }

    @Test
    void aSecretThatCouldBeGuessedIsNone() {
        assertThatThrownBy(() -> ClusterSecret.of(new byte[31], "short")).isInstanceOf(IllegalArgumentException.class);
        assertThat(OURS).hasToString("ours");
    }
}
