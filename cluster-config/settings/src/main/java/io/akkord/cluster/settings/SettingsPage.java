package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings as a page of documentation, made from the comments of {@code reference.conf}. */
public final class SettingsPage {

    private static final String HEAD = """
            # Settings

            This page describes every Akkord setting. Settings are written in HOCON, a superset of JSON, and their
            keys start with `akkord`. A settings file can also override the settings of Akka, which Akkord uses for
            clustering. For example, save these lines as `node.conf`:

            ```hocon
            akkord.profile = [coordinator]
            akkord.directory = /var/lib/akkord
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 5 s
            ```

            Pass the file to a node with `--conf`, and override individual settings with `--set`:

            ```sh
            akkord node --conf node.conf --set akkord.journal.keep-graphs=5000
            ```

            The command `akkord settings --markdown` generates this page from Akkord's `reference.conf`.

            ## Profiles and precedence

            A [profile](#akkordprofile) supplies the Akkord and Akka defaults for one type of node: `local`,
            `coordinator`, `worker` or `client`. Select a profile with `akkord.profile` or with the `--role` option.
            You can add `secure` for TLS, `postgresql` for a database journal, and `fast` for faster failure detection.

            If a setting is defined in several places, the first source in this list takes precedence:

            1. Dedicated command-line options, such as `--port`
            2. The `--set` option
            3. The file passed to `--conf`
            4. System properties, `application.conf` and environment variables
            5. The profiles
            6. The defaults on this page

            Nodes and `akkord doctor` report settings that are
            [overridden or have no effect](../guides/observability/doctor.md#settings-without-effect). An unknown key or
            an invalid value aborts the startup. The error shows where the setting was defined and what is allowed.
            """;

    private static final String TAIL = """

            ## Environment variables

            | Variable | Description |
            |---|---|
            | `AKKORD_CLUSTER` | Sets the [coordinator addresses](#akkordcluster) for clients. |
            | `AKKORD_SECRET_FILE` | Sets the [file with the shared secret](#akkordsecret-file). |
            | `AKKORD_TOKEN_FILE` | Sets the [file with your access token](#akkordaccesstoken-file). |
            | `AKKORD_POSTGRESQL_PASSWORD` | Sets the [database password](#akkordjournalpostgresqlpassword). |

            The following variables apply to the `akkord` command and the processes that it starts:

            - `AKKORD_LOG` sets the level of the log on standard error, which is `WARN` by default. A `logback.xml` on
              the class path takes precedence.
            - `AKKORD_CLASSPATH` adds JAR files, such as those for [tracing](../guides/observability/monitoring.md).
            - `AKKORD_JAVA_OPTS` adds JVM options, such as `-Xmx4g`.
            - `AKKORD_NO_BUILD`, if set, stops `./akkord` in a source checkout from checking for changed sources.
            - `AKKORD_CACHE` sets the directory in which an [installed](../installing.md) `akkord` caches data for faster
              startup. The default is `~/.cache/akkord`, and `off` disables the cache.
            - `JAVA_HOME` selects the JDK.
            - `NO_COLOR`, if set, disables colored output.

            ## Java system properties

            The following options take effect only as system properties of a node's JVM:

            - `-Dakkord.array.native=false` is accepted and has no effect.
            - `-Dakkord.log.format=json` makes any node [log in JSON](../guides/observability/monitoring.md#logs-in-json),
              with fields for the graph, task and attempt.

            ## File format and includes

            Settings files must be encoded in UTF-8, with or without a byte order mark. Lines can end with LF or CR LF.

            A settings file can include another file, as in `include "users.conf"`. Akkord first searches the directory
            of the including file. If the including file is a symbolic link, Akkord next searches the directory of the
            link's target. Finally, Akkord searches the class path.

            A missing or unreadable include is an error, because the included file might contain access restrictions.
            If you have nothing to include, provide an empty file. In a program's own `application.conf`, a missing
            include causes only a warning, unless the include is marked `required(...)`.

            ## Passwords in settings

            Put passwords in a file or an environment variable, because other users of a machine can read command lines.
            Akkord rejects a URL that contains a password if the setting expects a path or a name.

            Error messages mask the credentials and parameters of URLs. A syntax error is reported with its file and line
            number, but without the line's content. The output of `akka.log-config-on-start` also hides passwords, unless
            your application created the actor system.

            ## Settings for your own actor system

            If your application has an Akka actor system, `Akkord.get(system)` starts a standalone node with the `akkord`
            settings of that system. To join a cluster instead, add a profile to the system's configuration, as in
            `include required(classpath("akkord/worker.conf"))`, and list the coordinators in `akkord.join`.
            """;

    static final String TOO_LOW = "If the value is too low,";

    private static final String GENERAL = "General settings";

    /** The headings by the second name of a key. All other keys are general settings. */
    private static final Map<String, String> HEADINGS = Map.ofEntries(
            Map.entry("discovery", "Discovery settings"),
            Map.entry("local", "Local session settings"),
            Map.entry("coordinator", "Coordinator settings"),
            Map.entry("worker", "Worker settings"),
            Map.entry("transfer", "Transfer channel settings"),
            Map.entry("storage", "Storage settings"),
            Map.entry("journal", "Journal settings"),
            Map.entry("tls", "TLS settings"),
            Map.entry("access", "Access control settings"),
            Map.entry("measurements", "Measurement settings"),
            Map.entry("http", "HTTP settings"));

    /** One setting. */
    public record Row(String key, String defaultValue, String allowed, String meaning) {}

    private SettingsPage() {}

    /** All settings, in the order of the reference. */
    public static List<Row> rows() {
        ReferenceComments comments = new ReferenceComments(reference());
        return SettingTable.ALL.stream().map(setting -> row(setting, comments)).toList();
    }

    /** The page, from the {@code reference.conf} on the class path that has our keys. */
    public static String markdown() {
        return markdown(reference());
    }

    static String markdown(Config reference) {
        ReferenceComments comments = new ReferenceComments(reference);
        StringBuilder page = new StringBuilder(HEAD);
        sections().forEach((section, settings) -> {
            page.append(paragraph("## " + HEADINGS.getOrDefault(section, GENERAL)));
            page.append(section.isEmpty() ? "" : paragraph(comments.meaning("akkord." + section)));
            settings.forEach(setting -> page.append(entry(row(setting, comments))));
        });
        return page.append(dispatchers(comments)).append(TAIL).toString();
    }

    private static Row row(Setting setting, ReferenceComments comments) {
        String key = setting.path();
        return new Row(key, comments.defaultOf(key), setting.allowed(), comments.meaning(key));
    }

    private static String entry(Row row) {
        String defaultValue = row.defaultValue().isEmpty() ? "\"\"" : row.defaultValue();
        return description(row.key(), row.meaning()) + "\n- Default: `" + defaultValue + "`\n- Allowed values: "
                + row.allowed() + "\n";
    }

    /** The advice on tuning gets a paragraph of its own. */
    private static String description(String key, String meaning) {
        return paragraph("### `" + key + "`") + paragraph(meaning.replace(" " + TOO_LOW, "\n\n" + TOO_LOW));
    }

    private static String dispatchers(ReferenceComments comments) {
        StringBuilder section = new StringBuilder(paragraph("## Thread pool settings"));
        section.append(paragraph(comments.meaning("akkord.dispatchers")));
        for (String name : List.of("control", "actors", "bucket")) {
            String key = "akkord.dispatchers." + name;
            section.append(description(key, comments.meaning(key)));
        }
        return section.toString();
    }

    private static String paragraph(String text) {
        return text.isEmpty() ? "" : "\n" + text + "\n";
    }

    private static Map<String, List<Setting>> sections() {
        Map<String, List<Setting>> sections = new LinkedHashMap<>();
        for (Setting setting : SettingTable.ALL) {
            String[] names = setting.path().split("\\.");
            sections.computeIfAbsent(
                            HEADINGS.containsKey(names[1]) ? names[1] : "", name -> new java.util.ArrayList<>())
                    .add(setting);
        }
        return sections;
    }

    private static Config reference() {
        try {
            for (URL url : Collections.list(SettingsPage.class.getClassLoader().getResources("reference.conf"))) {
                try (Reader text = new InputStreamReader(url.openStream(), StandardCharsets.UTF_8)) {
                    Config config = ConfigFactory.parseReader(text);
                    if (config.root().containsKey("akkord")) {
                        return config;
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("there is no reference.conf with akkord { } on the class path");
    }
}
