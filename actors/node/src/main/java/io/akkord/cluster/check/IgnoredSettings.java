package io.akkord.cluster.check;

import com.typesafe.config.Config;
import io.akkord.cluster.settings.Endpoint;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.WrittenSettings;
import io.akkord.execution.log.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds settings that were written but have no effect. One that another setting turns off is a warning. One that is meant for
 * another role is only mentioned, with the verdict OK, because several roles may share a file. No finding shows a value.
 */
public final class IgnoredSettings {
    /** The origin of settings that a program passes to its worker processes. The program has checked them already. */
    public static final String PASSED_ON = "the program";

    private static final Logger LOG = LoggerFactory.getLogger(IgnoredSettings.class);

    /** What the settings are used for. */
    public enum Use {
        NODE,
        /** A program that is its own cluster. */
        PROGRAM,
        /** A command or program that connects to a cluster. */
        CLIENT
    }

    private final Config config;
    private final Map<String, String> origins;
    private final List<Finding> findings = new ArrayList<>();

    private IgnoredSettings(Config config) {
        this.config = config;
        this.origins = WrittenSettings.origins(config);
    }

    public static List<Finding> of(NodePlan plan, Use use) {
        IgnoredSettings check = new IgnoredSettings(plan.config());
        if (check.origins.values().stream().anyMatch(origin -> origin.startsWith(PASSED_ON + ":"))) {
            return List.of();
        }
        check.findings.addAll(StaleDefaults.in(plan));
        check.otherRoles(plan, use);
        check.profiles(plan, use);
        if (plan.is(Role.COORDINATOR)) {
            check.journal();
        }
        check.security(plan);
        check.network(plan, use);
        if (use == Use.PROGRAM
                && plan.config().getString("akkord.local.processes").equals("0")) {
            check.warn("tasks run in this JVM. Set akkord.local.processes to start others", "local.java-options");
        }
        return List.copyOf(check.findings);
    }

    /** Checks only what decides which journal a tool opens with the settings of a coordinator. */
    public static List<Finding> ofJournal(Config config) {
        IgnoredSettings check = new IgnoredSettings(config);
        check.profileFiles();
        check.database();
        return List.copyOf(check.findings);
    }

    /** Logs the warnings as such, and the other findings as information. */
    public static void log(List<Finding> findings) {
        for (Finding finding : findings) {
            if (finding.verdict() == Finding.Verdict.OK) {
                LOG.info("{}", finding.text());
            } else {
                Notice.give(finding.text());
            }
        }
    }

    /** An option such as --slots is given for this very process, and so is all that a command gets by --set. */
    private void otherRoles(NodePlan plan, Use use) {
        if (plan.discoversInDatabase() && !plan.is(Role.COORDINATOR)) {
            origins.keySet().removeIf(within("journal.postgresql"));
        }
        for (SettingReaders readers : SettingReaders.values()) {
            if (!readers.include(plan, use)) {
                Predicate<String> isTheirs = path -> SettingReaders.of(path).equals(Optional.of(readers));
                String why = "that is read only by " + readers.words();
                String options = use == Use.CLIENT ? "--.*" : "--(?!set).*";
                report(
                        Check.SETTINGS::warning,
                        why,
                        isTheirs.and(path -> origins.getOrDefault(path, "").matches(options)));
                report(Check.SETTINGS::ok, why, isTheirs);
            }
        }
    }

    private void profiles(NodePlan plan, Use use) {
        if (use != Use.NODE) {
            profileFiles();
            mention("this process has fixed roles", "roles");
            return;
        }
        for (Role role : Role.values()) {
            if (!plan.is(role)) {
                overruled(role.word(), "akkord.roles");
            }
        }
    }

    private void profileFiles() {
        WrittenSettings.entries(config, "akkord.profile").stream()
                .filter(name -> name.endsWith(".conf"))
                .forEach(name -> findings.add(Check.SETTINGS.warning(
                        "the profile " + name + " has no effect here, because only nodes read files as profiles."
                                + " Include it in the settings file")));
    }

    private void journal() {
        mention("the journal is safe with either engine. The setting can be removed", "journal.java-leveldb");
        database();
        if (hasDatabase()) {
            warn("the journal is in PostgreSQL", "storage.snapshots", "journal.min-free-space");
            mention("the journal is in PostgreSQL; only measurements are kept beside that path", "storage.journal");
        }
        replacedBy("akka.persistence.journal.leveldb.dir", "storage.journal");
        replacedBy("akka.persistence.snapshot-store.local.dir", "storage.snapshots");
    }

    private boolean hasDatabase() {
        return config.getString("akkord.journal.backend").strip().equals("postgresql");
    }

    private void database() {
        if (hasDatabase()) {
            return;
        }
        overruled("postgresql", "akkord.journal.backend");
        warn(
                "the journal is kept in a local directory, and the database is not used. To use it, add the profile postgresql;"
                        + " existing graphs do not move there by themselves",
                "journal.postgresql");
    }

    private void security(NodePlan plan) {
        if (!config.getBoolean("akkord.tls.enabled")) {
            overruled("secure", "akkord.tls.enabled");
            warn(
                    "TLS is off. Add the profile secure, or give --certs",
                    "tls.directory",
                    "tls.authority",
                    "tls.certificate",
                    "tls.key");
        } else {
            mention("certificates take the place of the secret", "secret-file");
        }
        if (plan.isAlone()) {
            warn("nobody can connect to this program. Set akkord.port to let others in", "access");
        }
    }

    private void network(NodePlan plan, Use use) {
        if (plan.discovers()) {
            warn("akkord.discovery.method finds the coordinators", "cluster");
        }
        if (use != Use.CLIENT
                && (plan.is(Role.COORDINATOR)
                        || !WrittenSettings.entries(config, "akkord.join").isEmpty())) {
            mention("this node joins only what akkord.join names", "cluster");
        }
        if (config.getString("akkord.http.port").equals("off")) {
            warn("no HTTP port is open. Set akkord.http.port, or give --http", "http.host");
        }
        if (plan.port() != 0 && plan.settings().transfer().port() != 0) {
            mention("akkord.port and akkord.transfer.port are both set", "port-range");
        }
        replacedBy(Endpoint.KNOWN_PORT, "port");
    }

    private void overruled(String profile, String path) {
        if (WrittenSettings.entries(config, "akkord.profile").contains(profile)) {
            findings.add(Check.SETTINGS.warning("the profile " + profile + " has no effect here, because " + named(path)
                    + " says otherwise. Change one of them"));
        }
    }

    private void replacedBy(String akkaPath, String setting) {
        if (config.hasPath(akkaPath) && !config.getString(akkaPath).equals(config.getString("akkord." + setting))) {
            warn(named(akkaPath) + " takes its place. Set only one of them", setting);
        }
    }

    private String named(String path) {
        return path + " (" + WrittenSettings.origin(config, path) + ")";
    }

    private void warn(String why, String... sections) {
        report(Check.SETTINGS::warning, why, within(sections));
    }

    private void mention(String why, String... sections) {
        report(Check.SETTINGS::ok, why, within(sections));
    }

    private static Predicate<String> within(String... sections) {
        return path -> Stream.of(sections).anyMatch(section -> (path + ".").startsWith("akkord." + section + "."));
    }

    /** Each setting is reported once, for the first reason. */
    private void report(Function<String, Finding> verdict, String why, Predicate<String> which) {
        List<String> named = new ArrayList<>();
        for (String path : origins.keySet().stream().filter(which).toList()) {
            named.add(path + " (" + origins.remove(path) + ")");
        }
        if (!named.isEmpty()) {
            findings.add(verdict.apply(String.join(", ", named) + (named.size() == 1 ? " has" : " have")
                    + " no effect here, because " + why));
        }
    }
}
