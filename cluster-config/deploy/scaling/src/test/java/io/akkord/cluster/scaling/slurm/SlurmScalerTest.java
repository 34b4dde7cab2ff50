package io.akkord.cluster.scaling.slurm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.cli.node.NodeOptions;
import io.akkord.cluster.scaling.Pool;
import io.akkord.cluster.scaling.Pools;
import io.akkord.cluster.scaling.Scaler.Instance;
import io.akkord.cluster.scaling.Scaler.Phase;
import io.akkord.cluster.scaling.WorkerCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** SLURM needs root and daemons, so scripts stand in for its commands here: they note their arguments, and answer as 22.05 does. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class SlurmScalerTest {
    private static final String NAME = "akkord-pool-127.0.0.1-2551";

    @TempDir
    Path directory;

    private int second;

    private JobScript script(String coordinator, List<String> header, String... options) {
        Pool pool = Pools.of(coordinator, "");
        return new JobScript(pool, new WorkerCommand(pool, List.of(options), 1), header);
    }

    private SlurmScaler scaler() throws IOException {
        return new SlurmScaler(
                script("127.0.0.1:2551", List.of(), "--directory=" + directory),
                new SlurmTools(directory + File.separator),
                () -> second * 1_000_000_000L);
    }

    private void tool(String name, String body) throws IOException {
        String text = "#!/bin/sh\necho " + name + " \"$@\" >>'" + directory.resolve("calls") + "'\n" + body + "\n";
        assertThat(Files.writeString(directory.resolve(name), text).toFile().setExecutable(true))
                .isTrue();
    }

    @Test
    void jobsAreStartedFoundAndCancelledByThePoolsNameAndEachChangeIsSeenAtOnce() throws IOException {
        tool("sbatch", "echo Submitted batch job 7");
        tool("scancel", "");
        tool("squeue", "");
        SlurmScaler scaler = scaler();
        assertThat(scaler.instances()).isEmpty();

        scaler.start(2);
        tool("squeue", "echo 7 RUNNING; echo 8 PENDING");
        assertThat(scaler.instances())
                .containsExactly(new Instance("pool-7", Phase.RUNNING), new Instance("pool-8", Phase.QUEUED));
        scaler.stop("pool-7");
        tool("squeue", "echo 7 COMPLETING");
        assertThat(scaler.instances()).containsExactly(new Instance("pool-7", Phase.ENDING));

        List<String> calls = Files.readAllLines(directory.resolve("calls"));
        assertThat(calls.get(0)).startsWith("squeue").contains("--name=" + NAME);
        assertThat(calls)
                .contains("scancel --quiet 7")
                .filteredOn(call -> call.startsWith("sbatch --job-name=" + NAME + " "))
                .hasSize(2);
    }

    @Test
    void aCommandThatIsMissingFailsOrSaysSomethingElseIsNeverTakenForAnEmptyPool() throws IOException {
        assertThatThrownBy(() -> scaler().instances()).hasMessageContaining("squeue cannot be started");
        tool("squeue", "echo Unable to contact slurm controller >&2; exit 1");
        assertThatThrownBy(() -> scaler().instances()).hasMessageContaining("status 1: Unable to contact");
        tool("squeue", "echo Welcome");
        assertThatThrownBy(() -> scaler().instances()).hasMessageContaining("\"Welcome\"");
    }

    @Test
    void theShellGivesTheWorkerItsOptionsAsTheyWereTyped() throws IOException {
        String folder = "--directory=" + directory + "/it's $HOME `and` more";
        JobScript script = script("127.0.0.1:2551", List.of("SLURM_JOB_ID=42"), folder, "--allow=*");
        tool("job", script.text().replace("\nexec ", "\nprintf '%s\\n' "));

        assertThat(new SlurmTools(directory + File.separator).run("job"))
                .startsWith(script.command().words().toArray(String[]::new))
                .contains(folder, "--allow=*")
                .endsWith("--set", "akkord.worker.labels=pool-42", "--set", "akkord.host=\"127.0.0.1\"");
    }

    @Test
    void theUsersShellComesFirstAndTheirDirectivesLast() {
        List<String> header = List.of("#!/bin/zsh", "#SBATCH --cpus-per-task=8", "module load java");

        assertThat(script("localhost:2551", header, "--slots=4").text().lines())
                .startsWith("#!/bin/zsh")
                .containsSubsequence("#SBATCH --cpus-per-task=4", "#SBATCH --cpus-per-task=8", "module load java");
    }

    @Test
    void aControllerThatFailsIsAskedEverLaterAndAsUsualOnceItAnswers() throws IOException {
        tool("squeue", "echo Socket timed out >&2; exit 1");
        tool("scancel", "exit 1");
        SlurmScaler scaler = scaler();
        List<Integer> asked = new ArrayList<>();
        for (second = 0; second < 510; second++) {
            assertThatThrownBy(scaler::instances).hasMessageContaining("Socket timed out");
            assertThatThrownBy(() -> scaler.stop("pool-7")).hasMessageContaining("scancel");
            if (Files.deleteIfExists(directory.resolve("calls"))) {
                asked.add(second);
            }
        }
        assertThat(asked).containsExactly(0, 10, 30, 70, 150, 270, 390);

        tool("squeue", "echo 7 RUNNING");
        for (; second < 540; second++) {
            assertThat(scaler.instances()).containsExactly(new Instance("pool-7", Phase.RUNNING));
        }
        assertThat(Files.readAllLines(directory.resolve("calls"))).hasSize(3);
    }

    @Test
    void aPasswordReachesTheWorkerButIsNeitherInTheScriptNorAmongItsArguments() throws IOException {
        String key = "akkord.journal.postgresql.password";
        JobScript script =
                script("127.0.0.1:2551", List.of(), "--directory=" + directory, "--set", key + "=\"Zebra #'\\\\\"");
        List<String> words = script.command().words();
        String[] options =
                words.subList(words.indexOf("node") + 1, words.size()).toArray(String[]::new);

        assertThat(script.text("-Djavax.net.ssl.keyStorePassword=Zebra") + words)
                .doesNotContain("Zebra")
                .contains("${JDK_JAVA_OPTIONS:-}");
        assertThat(CommandLine.populateCommand(new NodeOptions(), options)
                        .config()
                        .getString(key))
                .isEqualTo("Zebra #'\\");
        assertThat(Files.getPosixFilePermissions(Path.of(options[options.length - 1].substring(1))))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> script("127.0.0.1:2551", List.of(), "--password", "Zebra"))
                .hasMessageContaining("--password")
                .hasMessageNotContaining("Zebra");
    }
}
