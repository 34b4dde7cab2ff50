package io.akkord.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class WorkerIdentityTest {

    @Test
    void aProcessWithoutFileDescriptorsDoesNotTakeALivingWorkerForDead() throws Exception {
        Process judge = new ProcessBuilder(
                        "/bin/sh",
                        "-c",
                        "ulimit -n 512 && exec \"$@\"",
                        "sh",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Exhausted.class.getName(),
                        WorkerIdentity.ofThisProcess(0))
                .redirectErrorStream(true)
                .start();

        assertThat(judge.inputReader().lines()).endsWith("dead before: false", "dead after: false");
    }

    static final class Exhausted {
        private static final List<InputStream> OPEN = new ArrayList<>();

        public static void main(String[] worker) {
            System.out.println("dead before: " + WorkerIdentity.isKnownDead(worker[0]));
            try {
                while (true) {
                    OPEN.add(new FileInputStream("/dev/null"));
                }
            } catch (IOException tooManyOpenFiles) {
                System.out.println("dead after: " + WorkerIdentity.isKnownDead(worker[0]));
            }
        }
    }
}
