package io.akkord.samples.endurance;

import io.akkord.samples.chaos.nemesis.Nemesis;
import io.akkord.samples.chaos.stage.Stage;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.SplittableRandom;

/** The server of all buckets is killed, sometimes for longer than a request is retried, and comes back with its data. */
final class BucketOutage implements Nemesis {

    private final S3Server store;
    private boolean isDown;

    BucketOutage(S3Server store) {
        this.store = store;
    }

    @Override
    public String kind() {
        return "kill-bucket";
    }

    @Override
    public int shortestSeconds() {
        return 10;
    }

    @Override
    public int longestSeconds() {
        return 90;
    }

    @Override
    public Optional<Fault> start(Stage stage, SplittableRandom random) {
        if (isDown) {
            return Optional.empty();
        }
        isDown = true;
        store.kill();
        return Optional.of(new Fault("killed the server of the buckets", this::heal));
    }

    private void heal() {
        try {
            store.restart();
            isDown = false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
