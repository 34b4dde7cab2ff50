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

    private static final String HEAD =
            """
            # Settings

            Made by `./akkord settings --markdown` from the comments of `cluster-config/node/src/main/resources/reference.conf`;
            a test fails when it is out of date.

            Akkord is configured in HOCON, under `akkord { }`. What a node does is chosen by a profile
            (`akkord.profile`, or `--role` on the command line): `local`, `coordinator`, `worker`, `client`, and beside them
            `secure` (TLS), `postgresql` (the journal in a database) and `fast` (a dead node is noticed sooner). Profiles
            stand in `cluster-config/node/src/main/resources/akkord/` and hold Akka's settings too. What you write wins over the
            profile, and the profile over the defaults below:

            ```
            akkord.profile = [coordinator]
            akkord.directory = /var/lib/akkord
            akka.cluster.failure-detector.acceptable-heartbeat-pause = 5 s
            ```

            Beside an actor system of your own, `Akkord.get(system)` runs a node that is a cluster by itself, with the system's
            `akkord` settings. For a part in a cluster, include a profile in the system's configuration, such as
            `include "akkord/worker.conf"`, and name the cluster in `akkord.join`.
            A value outside its range, and a key that does not exist, end the start with the place, the key, the value and
            what is allowed. Files are in UTF-8, with or without a byte-order mark, and their lines end with LF or CR LF.

            A file may `include "users.conf"`. Akkord looks for that file beside the including file, then beside its target if the including
            file is a symbolic link, and then on the class path. An include that is missing or unreadable is an error, because it may hold
            the settings that restrict access. If there is nothing to include, provide an empty file. Only in a program's own
            `application.conf` is a missing include a warning, unless it is `required(...)`.

            Errors do not repeat secrets: they mask the credentials and parameters of a URL, and they give the file and line of a syntax
            error without quoting it. A URL with a password is refused where a path or a name is expected. `akka.log-config-on-start`
            hides passwords too, except in an actor system of your own. Other accounts can read a command line, so give passwords
            in a file or in the environment.

            Options win over `--set`, which wins over `--conf`, which wins over system properties, `application.conf` and the
            environment. A node and `akkord doctor` name [each setting that is overridden or has no effect](../guides/observability/doctor.md#settings-without-effect).

            Environment variables:

            | variable | what it sets |
            |---|---|
            | `AKKORD_CLUSTER` | `akkord.cluster`: where clients find the cluster |
            | `AKKORD_TOKEN_FILE` | `akkord.access.token-file`: [who you are](../guides/operations/security.md) |
            | `AKKORD_POSTGRESQL_PASSWORD` | `akkord.journal.postgresql.password` |
            | `AKKORD_LOG` | level of the log on standard error, `WARN` by default, of what `./akkord` starts; a `logback.xml` on the class path wins |
            | `AKKORD_CLASSPATH` | further jars beside those of Akkord, such as those for [tracing](../guides/observability/monitoring.md), when it is started by `./akkord` |
            | `AKKORD_JAVA_OPTS` | options for Java, such as `-Xmx4g`, when it is started by `./akkord` |
            | `AKKORD_NO_BUILD` | if set, `./akkord` does not look for changed sources |
            | `AKKORD_CACHE` | the folder in which an [installed](../installing.md) `akkord` keeps what makes its start faster, `~/.cache/akkord` by default; `off` for none |
            | `JAVA_HOME` | the JDK that `./akkord` uses |
            | `NO_COLOR` | if set, messages have no colours |

            Options of Java, on each worker:

            | option | effect |
            |---|---|
            | `-Dakkord.array.native=false` | arrays are computed in plain Java, without OpenBLAS |
            | `-Dakkord.image.kernel=java` | images are read and changed by the JDK and Java code, without OpenCV |
            | `-Dakkord.log.format=json` | [the log is in JSON](../guides/observability/monitoring.md#logs-in-json), with graph, task and attempt as fields; on any node |
            """;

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
            page.append("\n## ").append(section.isEmpty() ? "General" : section).append("\n\n");
            String meaning = section.isEmpty() ? "" : comments.meaning("akkord." + section);
            if (!meaning.isEmpty()) {
                page.append(meaning).append("\n\n");
            }
            page.append("| key | default | allowed | meaning |\n|---|---|---|---|\n");
            for (Setting setting : settings) {
                page.append(line(row(setting, comments)));
            }
        });
        return page.append(dispatchers(comments)).toString();
    }

    private static Row row(Setting setting, ReferenceComments comments) {
        String key = setting.path();
        return new Row(key, comments.defaultOf(key), setting.allowed(), comments.meaning(key));
    }

    private static String line(Row row) {
        return "| `" + row.key() + "` | `" + row.defaultValue() + "` | " + row.allowed() + " | " + cell(row.meaning())
                + " |\n";
    }

    private static String dispatchers(ReferenceComments comments) {
        return "\n## dispatchers\n\n" + comments.meaning("akkord.dispatchers")
                + "\n\n| dispatcher | carries |\n|---|---|\n"
                + "| `akkord.dispatchers.control` | " + comments.meaning("akkord.dispatchers.control") + " |\n"
                + "| `akkord.dispatchers.actors` | " + comments.meaning("akkord.dispatchers.actors") + " |\n"
                + "| `akkord.dispatchers.bucket` | " + comments.meaning("akkord.dispatchers.bucket") + " |\n";
    }

    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    private static Map<String, List<Setting>> sections() {
        Map<String, List<Setting>> sections = new LinkedHashMap<>();
        for (Setting setting : SettingTable.ALL) {
            String[] names = setting.path().split("\\.");
            sections.computeIfAbsent(names.length == 2 ? "" : names[1], name -> new java.util.ArrayList<>())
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
