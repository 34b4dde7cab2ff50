package io.akkord.learn.onnx.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoadedNetworksTest {

    private final List<String> events = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final LoadedNetworks<LoadedNetworks.Resource> networks = new LoadedNetworks<>(timers::add);

    private LoadedNetworks.Entry<LoadedNetworks.Resource> acquire(String name) {
        return networks.acquire(name, () -> {
            events.add("load " + name);
            return () -> events.add("close " + name);
        });
    }

    @Test
    void aNetworkIsLoadedOnceAndClosedAfterAPeriodWithoutUse() {
        networks.release(acquire("a"));
        networks.release(acquire("a"));
        timers.remove().run();
        assertThat(events).containsExactly("load a");

        timers.remove().run();
        assertThat(events).containsExactly("load a", "close a");
        assertThat(timers).isEmpty();
    }

    @Test
    void aNetworkInUseOutlivesItsTimerItsNeighboursAndItsWorker() {
        networks.release(acquire("a"));
        LoadedNetworks.Entry<LoadedNetworks.Resource> used = acquire("a");
        timers.remove().run();
        IntStream.rangeClosed(0, LoadedNetworks.MOST_IDLE).forEach(i -> networks.release(acquire("idle" + i)));
        assertThat(events).filteredOn(event -> event.startsWith("close")).containsExactly("close idle0");

        networks.close();
        assertThat(events).contains("close idle4").doesNotContain("close a");
        networks.release(used);
        assertThat(events).endsWith("close a");
    }

    @Test
    void aFailedLoadIsTriedAgainByTheNextUse() {
        assertThatThrownBy(() -> networks.acquire("a", () -> {
                    throw new IllegalStateException("no file");
                }))
                .hasMessage("no file");

        acquire("a");
        assertThat(events).containsExactly("load a");
    }
}
