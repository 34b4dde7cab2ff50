package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.AllCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandPagesTest {

    @Test
    void theReferenceOfCommandsIsWhatTheHelpTextsSay() throws IOException {
        for (Map.Entry<String, String> page :
                CommandPages.of(AllCommands.root().getCommandSpec()).entrySet()) {
            Path file = Path.of("../docs", page.getKey());
            if (Boolean.getBoolean("regenerate")) {
                Files.writeString(file, page.getValue());
            }
            assertThat(file)
                    .as("%s is out of date; run this test with -Dregenerate", file)
                    .usingCharset(StandardCharsets.UTF_8)
                    .hasContent(page.getValue());
        }
    }
}
