package io.akkord.cluster.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PromptTest extends WithInterpreter {

    private static final String CTRL_P = "\u0010";

    private static DumbTerminal typing(String keys) throws IOException {
        DumbTerminal keyboard = new DumbTerminal(
                "test",
                "xterm",
                new ByteArrayInputStream(keys.getBytes(StandardCharsets.UTF_8)),
                OutputStream.nullOutputStream(),
                StandardCharsets.UTF_8);
        keyboard.setSize(Size.of(80, 24));
        return keyboard;
    }

    private Path history() {
        return folder.resolve("akkord/history");
    }

    private void prompt(DumbTerminal keyboard) throws IOException {
        try (keyboard) {
            new Prompt(interpreter(), terminal, keyboard, history()).run();
        }
    }

    @Test
    void aStatementEndsWithItsSemicolonAndAnErrorEndsNoPrompt() throws IOException {
        prompt(typing("create view v as\rselect 'a\\b;!!' -- ;\ras x;\rselec 1;\rhelp\rfrom v;\rexit\rselect 2;\r"));

        assertThat(data()).containsExactly("x", "a\\b;!!");
        assertThat(messages()).contains("error: The query cannot be read", "create view NAME");
    }

    @Test
    void theHistoryOutlivesThePromptAndIsItsOwnersAlone() throws IOException {
        prompt(typing("select\r7 as n;\r"));
        prompt(typing(CTRL_P + "\r"));

        assertThat(data()).containsExactly("n", "7", "n", "7");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history())))
                .isEqualTo("rw-------");
    }

    @Test
    void ctrlCCancelsTheQueryAndThePromptGoesOn() throws IOException {
        DumbTerminal keyboard = typing("select sum(hash(range)) from range(1e15::bigint);\rselect 1 as next;\r");
        ScheduledExecutorService user = Executors.newSingleThreadScheduledExecutor();
        user.scheduleWithFixedDelay(
                () -> {
                    if (Thread.getAllStackTraces().values().stream()
                            .flatMap(Stream::of)
                            .anyMatch(frame -> frame.getClassName().endsWith(".StageTask"))) {
                        keyboard.raise(Signal.INT);
                        user.shutdown();
                    }
                },
                0,
                20,
                TimeUnit.MILLISECONDS);
        try {
            prompt(keyboard);
        } finally {
            user.shutdown();
        }

        assertThat(data()).containsExactly("next", "1");
        assertThat(messages()).contains("cancelled").doesNotContain("error");
    }
}
