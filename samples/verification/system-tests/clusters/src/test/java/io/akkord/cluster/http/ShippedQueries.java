package io.akkord.cluster.http;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The queries of the alert rules and of the dashboard, and the metrics that the manual names. */
public final class ShippedQueries {
    static final Path ALERTS = Path.of("../../../../cluster-config/deploy/monitoring/alerts.yml");
    private static final Path DASHBOARD = Path.of("../../../../cluster-config/deploy/monitoring/dashboard.json");

    /** A word that is no function, with its labels. */
    private static final Pattern SELECTOR = Pattern.compile("(?<![\\w.])([a-z]\\w*+)(?! *\\()(\\{[^}]*})?");

    private static final Pattern MATCHER = Pattern.compile("(\\w+)(?:=~|!=|=)\"([^\"]*)\"");
    private static final Pattern GROUPING = Pattern.compile("\\b(?:by|on) \\(([^)]*)\\)");
    private static final Set<String> KEYWORDS = Set.of("or", "and", "unless", "group_left", "up");
    private static final Set<String> OF_THE_SCRAPER = Set.of("job", "instance");

    private ShippedQueries() {}

    static List<String> ofAlerts() throws IOException {
        return all(Pattern.compile("expr: (.*)"), Files.readString(ALERTS))
                .map(found -> found.group(1).replace("job:akkord_cluster:known", "up"))
                .toList();
    }

    static List<String> alertNames(Path file) throws IOException {
        return all(Pattern.compile("(?:alert: |alertname=\")(\\w+)"), Files.readString(file))
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    /** The queries about streams, or all others. */
    public static List<String> all(boolean ofStreams) throws IOException {
        return Stream.concat(ofAlerts().stream(), ofDashboard().stream())
                .filter(query -> query.contains("akkord_stream_") == ofStreams)
                .toList();
    }

    static List<String> ofDashboard() throws IOException {
        return new ObjectMapper()
                .readTree(DASHBOARD.toFile()).findValuesAsText("expr").stream()
                        .map(query -> query.replace("$__rate_interval", "1m"))
                        .toList();
    }

    static List<String> ofManual() throws IOException {
        return all(
                        Pattern.compile("`(akkord_\\w+)`"),
                        Files.readString(Path.of("../../../../docs/guides/observability/monitoring.md")))
                .map(found -> found.group(1))
                .toList();
    }

    /** The names, labels and values of labels that a query has and the served text has not. */
    public static List<String> unknownIn(String query, String served) {
        List<String> unknown = new ArrayList<>();
        List<String> series = new ArrayList<>();
        for (MatchResult selector :
                all(SELECTOR, GROUPING.matcher(query).replaceAll("")).toList()) {
            String name = selector.group(1);
            List<String> lines =
                    served.lines().filter(line -> line.matches(name + "[{ ].*")).toList();
            series.addAll(lines);
            if (lines.isEmpty() && !KEYWORDS.contains(name)) {
                unknown.add(name);
            }
            all(MATCHER, String.valueOf(selector.group(2)))
                    .filter(matcher -> !OF_THE_SCRAPER.contains(matcher.group(1)))
                    .flatMap(matcher -> Stream.of(matcher.group(2).split("\\|"))
                            .map(value -> matcher.group(1) + "=\"" + value + "\""))
                    .filter(label -> lines.stream().noneMatch(line -> line.contains(label)))
                    .forEach(unknown::add);
        }
        all(GROUPING, query)
                .flatMap(grouping -> Stream.of(grouping.group(1).split(", ")))
                .filter(label -> !OF_THE_SCRAPER.contains(label))
                .filter(label -> series.stream().noneMatch(line -> line.contains(label + "=\"")))
                .forEach(unknown::add);
        return unknown;
    }

    private static Stream<MatchResult> all(Pattern pattern, String text) {
        return pattern.matcher(text).results();
    }
}
