package io.akkord.samples.daily;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Place;
import io.akkord.table.DeltaTable;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs the writers and the reader on a cluster of processes, and kills them in turn. To be used once. */
final class DailyDrill {
    private static final int WORKERS = 2;
    private static final int DAYS_BETWEEN_COMPACTIONS = 7;
    private static final int MOST_RESTARTS = 50;
    private static final long PAUSE_MILLIS = 200;

    private final Path directory;
    private final String url;
    private final Consumer<String> listener;
    private final SortedMap<Long, DailyJob> confirmed = new ConcurrentSkipListMap<>();
    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final Set<Session> sessions = ConcurrentHashMap.newKeySet();

    DailyDrill(Path directory, String url, Consumer<String> listener) {
        this.directory = directory.toAbsolutePath();
        this.url = url;
        this.listener = listener;
    }

    Oracle.Verdict run(List<List<DailyJob>> writers, int kills) throws Exception {
        ProcessCluster.Plan plan = ProcessCluster.Plan.of(directory, WORKERS)
                .withAllow("io.akkord.table.**")
                .withSetting(Place.ALL_FILES);
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            listener.accept("watch it: akkord list --cluster " + cluster.address());
            try (Session session = cluster.connect()) {
                Tables.in(session)
                        .sql(DailyJob.NO_ROWS)
                        .write()
                        .partitionBy("day")
                        .delta(url);
            }
            CompletableFuture<Void> writing = CompletableFuture.allOf(writers.stream()
                    .map(jobs -> program(cluster, writer(jobs, jobs.equals(writers.getFirst()))))
                    .toArray(CompletableFuture[]::new));
            CompletableFuture<Void> reading = program(cluster, tables -> read(tables, writing));
            int jobs = writers.stream().mapToInt(List::size).sum();
            for (int kill = 0; kill < kills; kill++) {
                while (confirmed.size() < jobs * (kill + 1) / (kills + 1) && !writing.isDone()) {
                    pause(PAUSE_MILLIS);
                }
                listener.accept("after " + confirmed.size() + " of " + jobs + " jobs, killed " + kill(kill, cluster));
            }
            CompletableFuture.allOf(writing, reading).join();
            try (Session session = cluster.connect()) {
                return Oracle.judge(confirmed, reads, ask(Tables.in(session), Oracle.ROWS));
            }
        }
    }

    /** After a restart it repeats its last confirmed job too, like a scheduler that has not yet noted the success. */
    private Consumer<Tables> writer(List<DailyJob> jobs, boolean maintains) {
        AtomicInteger last = new AtomicInteger();
        return tables -> {
            for (int next = last.get(); next < jobs.size(); next++) {
                DailyJob job = jobs.get(next);
                confirm(job.run(tables, url).version(), job);
                last.set(next);
                if (maintains && job.isMerge() && (job.day() + 1) % DAYS_BETWEEN_COMPACTIONS == 0) {
                    DeltaTable table = DeltaTable.forPath(tables, url);
                    table.compact();
                    table.vacuum();
                }
            }
        };
    }

    private void confirm(long version, DailyJob job) {
        boolean isKnown = confirmed.containsValue(job);
        DailyJob other = confirmed.putIfAbsent(version, job);
        if (other == null ? isKnown : !other.equals(job)) {
            throw new IllegalStateException("the job " + job.name() + " reports the version " + version
                    + ", which contradicts an earlier answer");
        }
    }

    private void read(Tables tables, CompletableFuture<Void> writing) {
        while (!writing.isDone()) {
            reads.addAll(ask(tables, Oracle.SUMMARY));
            pause(PAUSE_MILLIS);
        }
    }

    private List<String> ask(Tables tables, String query) {
        return tables.sql(query, Map.of("orders", tables.delta(url))).toList(String.class);
    }

    /** Runs a program in a thread, and starts it again with a new session whenever it loses its own. */
    private CompletableFuture<Void> program(ProcessCluster cluster, Consumer<Tables> body) {
        return CompletableFuture.runAsync(() -> runToEnd(cluster, body), work -> {
            Thread thread = new Thread(work, "daily-program");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private void runToEnd(ProcessCluster cluster, Consumer<Tables> body) {
        for (int restarts = 0; ; restarts++) {
            try (Session session = connect(cluster)) {
                body.accept(Tables.in(session));
                return;
            } catch (AkkordException failure) {
                if (failure instanceof TableException || restarts == MOST_RESTARTS) {
                    throw failure;
                }
            }
        }
    }

    private synchronized Session connect(ProcessCluster cluster) {
        Session session = cluster.connect();
        sessions.add(session);
        return session;
    }

    /** Returns whom it has killed. */
    private synchronized String kill(int number, ProcessCluster cluster) {
        pause(ThreadLocalRandom.current().nextLong(5 * PAUSE_MILLIS));
        if (number % 3 == 0) {
            cluster.killAll();
            sessions.forEach(Session::close);
            sessions.clear();
            cluster.startAgain();
            return "all nodes and the writers' sessions";
        }
        if (number % 3 == 1) {
            cluster.relaunchWorker(number / 3 % WORKERS);
            return "a worker";
        }
        cluster.restartCoordinator();
        return "the coordinator";
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the drill was interrupted", e);
        }
    }
}
