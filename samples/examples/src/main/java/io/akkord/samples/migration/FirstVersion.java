package io.akkord.samples.migration;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.akkord.Akkord;
import io.akkord.api.Task;
import io.akkord.samples.migration.Quotes.Cost;
import java.util.concurrent.CompletableFuture;

/** The shop before its prices had a currency. In a real program, the next version would replace this class. */
public final class FirstVersion {

    static final String SETTINGS = """
            akka.actor.serialization-bindings {
              "io.akkord.samples.migration.Quotes$Cost" = jackson-json
            }
            """;

    public record Price(long cents) implements Cost {}

    private FirstVersion() {}

    /** Runs as an effect, so its result is recorded and never computed again. */
    public static Cost price(long cents) {
        return new Price(cents);
    }

    /** Returns when the price is in the journal. The quote then waits for the customer. */
    static void quote(ActorSystem<?> system) {
        Task<Cost> price = Task.call(FirstVersion::price, 300L).effect();
        Task<String> charged = Task.combine(Quotes::charge, price, Task.awaiting("accepted", Boolean.class));
        CompletableFuture<Boolean> recorded = new CompletableFuture<>();
        Akkord.get(system).submit(Quotes.QUOTE, charged).onProgress(status -> {
            if (status.recorded() > 0 || status.failed() > 0) {
                recorded.complete(true);
            }
        });
        recorded.join();
    }

    /** Leaves an open quote in the journal of the working directory. */
    public static void main(String[] args) {
        ActorSystem<Void> system = Quotes.start(ConfigFactory.parseString(SETTINGS));
        try {
            quote(system);
        } finally {
            system.terminate();
        }
    }
}
