package io.akkord.stream.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RegistryCacheTest {

    private final AtomicLong nanos = new AtomicLong();
    private final RegistryCache cache = new RegistryCache(nanos::get);

    private String get(String key, String answer) throws IOException {
        return cache.get(String.class, key, value -> key.equals("latest"), () -> switch (answer) {
            case "unknown" -> throw new IllegalArgumentException(answer);
            case "away" -> throw new IOException(answer);
            default -> answer;
        });
    }

    @Test
    void anUnknownIdIsRememberedBrieflyAndAnOutageNotAtAll() throws IOException {
        assertThatThrownBy(() -> get("id", "away")).hasMessage("away");
        assertThatThrownBy(() -> get("id", "unknown")).hasMessage("unknown");
        assertThatThrownBy(() -> get("id", "schema")).hasMessage("unknown");
        nanos.addAndGet(RegistryCache.MISSING.toNanos() + 1);
        assertThat(get("id", "schema")).isEqualTo("schema");
    }

    @Test
    void onlyTheLatestVersionIsRequestedAgain() throws IOException {
        get("id", "first");
        get("latest", "first");
        assertThat(get("latest", "second")).isEqualTo("first");
        nanos.addAndGet(RegistryCache.CHANGING.toNanos() + 1);
        assertThat(get("latest", "second")).isEqualTo("second");
        assertThat(get("id", "second")).isEqualTo("first");
    }
}
