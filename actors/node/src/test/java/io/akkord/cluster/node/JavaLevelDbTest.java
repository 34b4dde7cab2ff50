package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine without a native LevelDB, as those with ARM are: the settings of this one say so. */
class JavaLevelDbTest {

    @TempDir
    Path directory;

    private Config settings() {
        return ConfigFactory.parseString(
                        "akka.persistence.journal.leveldb.native = off, akkord.journal.java-leveldb = refuse, akkord.directory = \""
                                + directory + "\"")
                .withFallback(ConfigFactory.load());
    }

    @Test
    void aProgramRunsAndResumesWhateverTheRetiredSettingSays() throws Exception {
        try (AkkordNode node = AkkordNode.start(settings(), "local")) {
            assertThat(node.akkord().compute(Task.call(Math::abs, -7)).intValue())
                    .isEqualTo(7);
            node.akkord().submit(Task.call(Math::abs, -8), GraphOptions.DEFAULT.withId("kept"));
        }
        try (AkkordNode node = AkkordNode.start(settings(), "local")) {
            assertThat(node.akkord()
                            .attach(new GraphId("kept"))
                            .result()
                            .toCompletableFuture()
                            .get(60, TimeUnit.SECONDS))
                    .containsValue(8);
        }
    }
}
