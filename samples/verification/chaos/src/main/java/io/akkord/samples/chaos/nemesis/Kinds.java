package io.akkord.samples.chaos.nemesis;

import io.akkord.api.SettingsException;
import io.akkord.samples.chaos.trial.ExpiredCertificate;
import io.akkord.samples.chaos.trial.FullJournal;
import java.util.List;
import java.util.stream.Collectors;

/** All kinds of fault, with whom they hit. A new one is a line here. */
public final class Kinds {

    private static final int OF_THOUSAND = 50;

    private static final List<Nemesis> ALL = List.of(
            ProcessFaults.kill("kill-worker", 8, Whom::worker),
            ProcessFaults.kill("kill-coordinator", 15, Whom::coordinator),
            ProcessFaults.kill("kill-supervisor", 15, Whom::supervising),
            ProcessFaults.kill("kill-coordinators", 5, Whom::allCoordinators),
            ProcessFaults.kill("kill-all", 5, Whom::everybody),
            ProcessFaults.freeze("freeze-worker", 2, 20, Whom::worker),
            ProcessFaults.freeze("freeze-coordinator", 30, 40, Whom::supervising),
            ProcessFaults.freeze("freeze-catalogue", 30, 40, Whom::cataloguing),
            HitDatabase.stop(),
            HitDatabase.kill(),
            HitDatabase.freeze(),
            HitDatabase.failOver(),
            new LoseMachine(),
            NetworkFaults.cutDatabase("cut-database", Whom::ratherSupervising),
            NetworkFaults.cutOff("partition-coordinator", Whom::ratherSupervising),
            NetworkFaults.cutOff("partition-worker", Whom::worker),
            NetworkFaults.cutOff("partition-minority", Whom.both(Whom::ratherSupervising, false)),
            NetworkFaults.cutCoordinators("partition-peers", Whom::ratherSupervising),
            NetworkFaults.silence("partition-one-way", Whom::ratherSupervising),
            NetworkFaults.cutLink("cut-two-workers", Whom.both(Whom::worker, false)),
            NetworkFaults.cutLink("cut-worker-coordinator", Whom.both(Whom::worker, true)),
            NetworkFaults.cutOneWay("one-way-cut", Whom.both(Whom::coordinator, true)),
            NetworkFaults.cutDatabase("lose-database", Whom::cataloguing).lasting(PartialFaults.SECONDS),
            NetworkFaults.cutOneWay("broken-link", Whom.both(Whom::coordinator, true))
                    .lasting(PartialFaults.SECONDS),
            PartialFaults.vanish("vanish-coordinator", Whom::cataloguing),
            PartialFaults.loseMajority("lose-majority"),
            PartialFaults.withDatabaseRestarts(
                    NetworkFaults.cutCoordinators("partition-and-restarts", Whom::coordinator)),
            new PartialFaults.LockTable("lock-table", 10, PartialFaults.SECONDS),
            NetworkFaults.slow("slow-link", Whom::worker),
            NetworkFaults.disturb("delay-messages", "delayed", link -> link.delay(20, 250)),
            NetworkFaults.disturb("lose-messages", "lost one in 20", link -> link.lose(OF_THOUSAND)),
            NetworkFaults.disturb("swap-messages", "swapped one in 20", link -> link.swap(OF_THOUSAND)),
            NetworkFaults.disturb("repeat-messages", "repeated one in 20", link -> link.repeat(OF_THOUSAND)),
            new FillDisk(),
            new TryOut("full-journal", Need.DISK, 20, 40, "filled the disk of a LevelDB journal", FullJournal::new),
            new TryOut(
                    "expired-certificate",
                    Need.NOTHING,
                    60,
                    75,
                    "let the certificate of a node end",
                    ExpiredCertificate::new),
            new JumpClock(),
            ProcessFaults.suspend("suspend", 5, 20, Whom::worker),
            new UserErrors(),
            new Deploy());

    private Kinds() {}

    /** Returns the faults of coordinators, of their network and of the database. */
    public static List<Nemesis> partial() {
        return ALL.stream()
                .filter(each -> each.kind()
                        .matches(".*(coordinator|catalogue|database|partition|majority).*|broken-link|lock-table"))
                .toList();
    }

    /** All kinds. */
    public static List<Nemesis> all() {
        return ALL;
    }

    /**
     * The kinds of these names; all if there are none.
     *
     * @throws SettingsException naming a name that is none, and those that are
     */
    public static List<Nemesis> named(List<String> names) {
        return names.isEmpty() ? ALL : names.stream().map(Kinds::of).toList();
    }

    /** The kind of a name. */
    public static Nemesis of(String name) {
        return ALL.stream()
                .filter(kind -> kind.kind().equals(name))
                .findFirst()
                .orElseThrow(() -> new SettingsException("there is no kind of fault \"" + name + "\"; give some of "
                        + ALL.stream().map(Nemesis::kind).collect(Collectors.joining(", "))));
    }
}
