package io.akkord.cluster.scaling.slurm;

import io.akkord.cluster.scaling.Scaler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Workers as jobs of SLURM, one a job. The pool is all jobs of this account that have its name. */
final class SlurmScaler implements Scaler {
    /** Many users share a controller, and its administrators mind being asked each second. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    private static final Pattern JOB = Pattern.compile("\\s*(\\d+) ([A-Z_]+)\\s*");

    private final JobScript script;
    private final SlurmTools tools;
    private final Path folder;
    private final LongSupplier nanoTime;
    private final Backoff listing;
    private final Backoff cancelling;
    private @Nullable List<Instance> known;
    private long knownNanos;

    SlurmScaler(JobScript script, SlurmTools tools, LongSupplier nanoTime) throws IOException {
        this.nanoTime = nanoTime;
        this.listing = new Backoff(nanoTime);
        this.cancelling = new Backoff(nanoTime);
        this.script = script;
        this.tools = tools;
        this.folder = script.command().createFolder();
    }

    @Override
    public List<Instance> instances() throws IOException {
        if (known == null || nanoTime.getAsLong() - knownNanos >= FRESH.toNanos()) {
            known = listing.call(this::ask);
            knownNanos = nanoTime.getAsLong();
        }
        return known;
    }

    private List<Instance> ask() throws IOException {
        List<Instance> jobs = new ArrayList<>();
        String user = "--user=" + System.getProperty("user.name");
        for (String line :
                tools.run("squeue", "--noheader", "--all", user, "--name=" + script.jobName(), "--format=%A %T")) {
            Matcher job = JOB.matcher(line);
            if (!job.matches()) {
                throw new IOException("squeue printed \"" + line + "\", which is not a job id followed by a state");
            }
            jobs.add(new Instance(script.prefix() + job.group(1), phase(job.group(2))));
        }
        return List.copyOf(jobs);
    }

    /** Jobs that have ended are not listed. One that is held or suspended waits as a pending one does. */
    private static Phase phase(String state) {
        return switch (state) {
            case "RUNNING" -> Phase.RUNNING;
            case "COMPLETING", "STAGE_OUT" -> Phase.ENDING;
            default -> Phase.QUEUED;
        };
    }

    /** The name stands on the command line, where neither the header nor the environment can change it. */
    @Override
    public void start(int count) throws IOException {
        known = null;
        Path file = Files.writeString(folder.resolve("job.sh"), script.text());
        for (int i = 0; i < count; i++) {
            tools.run("sbatch", "--job-name=" + script.jobName(), file.toString());
        }
    }

    @Override
    public void stop(String name) throws IOException {
        cancelling.call(() -> {
            known = null;
            return tools.run(
                    "scancel", "--quiet", name.substring(script.prefix().length()));
        });
    }

    @Override
    public int slotsEach() {
        return script.command().slots();
    }

    @Override
    public String logs() {
        return "the logs in " + folder;
    }
}
