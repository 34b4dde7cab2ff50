package io.akkord.samples.migration;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.Akkord;
import io.akkord.api.Session;

/** The second version of a shop. It finishes the quote that {@link FirstVersion} stored when prices had no currency. */
public final class Quotes {

    static final String QUOTE = "quote-7";

    /** What a program would have in its {@code application.conf}. */
    static final String SETTINGS = """
            akka.actor.serialization-bindings {
              "io.akkord.samples.migration.Quotes$Cost" = jackson-json
            }
            akka.serialization.jackson.migrations {
              "io.akkord.samples.migration.FirstVersion$Price" = "io.akkord.samples.migration.PriceMigration"
              "io.akkord.samples.migration.Quotes$Amount" = "io.akkord.samples.migration.PriceMigration"
            }
            """;

    /** The classes that implement this interface are bound to Akka's serializer. */
    public interface Cost {}

    public record Amount(@JsonProperty("minor_units") long cents, String currency) implements Cost {}

    private Quotes() {}

    /** The last step of a quote, which reads the stored price. */
    public static String charge(Cost cost, Boolean isAccepted) {
        return isAccepted ? "charged " + cost : "declined";
    }

    static ActorSystem<Void> start(Config settings) {
        return ActorSystem.create(Behaviors.empty(), "shop", ConfigFactory.load(settings));
    }

    static String accept(ActorSystem<?> system) {
        Session akkord = Akkord.get(system);
        akkord.signal(QUOTE, "accepted", true);
        return akkord.attach(QUOTE, String.class).await();
    }

    /** Accepts the quote and prints what was charged. Run {@link FirstVersion} before, in the same directory. */
    public static void main(String[] args) {
        ActorSystem<Void> system = start(ConfigFactory.parseString(SETTINGS));
        try {
            System.out.println(accept(system));
        } finally {
            system.terminate();
        }
    }
}
