package io.akkord.samples.migration;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotesTest {

    /** The first version lets Akkord start a node beside the system, and the second one makes the system itself the node. */
    private static final String AS_NODE = "include required(classpath(\"akkord/local.conf\"))\n";

    @TempDir
    Path directory;

    @Test
    void aJournalIsResumedInTheProgramsOwnSystemAfterAClassWasMigrated() throws Exception {
        withSystem(FirstVersion.SETTINGS, FirstVersion::quote);

        withSystem(
                AS_NODE + Quotes.SETTINGS,
                system -> assertThat(Quotes.accept(system)).isEqualTo("charged Amount[cents=300, currency=EUR]"));
    }

    private void withSystem(String settings, Consumer<ActorSystem<?>> program) throws Exception {
        ActorSystem<Void> system = Quotes.start(ConfigFactory.parseString(settings)
                .withValue("akkord.directory", ConfigValueFactory.fromAnyRef(directory.toString())));
        try {
            program.accept(system);
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }
}
