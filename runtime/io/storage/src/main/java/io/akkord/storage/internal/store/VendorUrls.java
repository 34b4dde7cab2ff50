package io.akkord.storage.internal.store;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the URLs of Hadoop, DuckDB and the cloud vendors into one form for each store. An Azure URL that names its account
 * becomes {@code az://container.account.blob.core.windows.net/key}, which is unambiguous because a container's name has no dots.
 */
final class VendorUrls {
    private static final Pattern ALIAS = Pattern.compile("(?is)(?:(s3[an])|(gcs)|az|azure|abfss?|wasbs?)://(.*)");
    private static final String CONTAINER = "(?<container>[a-z0-9-]+)";
    private static final String ACCOUNT = "(?<account>[a-z0-9]+)";
    private static final String DOMAIN = "(?:\\.(?:dfs|blob)\\.(?<domain>core\\.[a-z.]+))";
    private static final List<Pattern> WITH_ACCOUNT = List.of(
            Pattern.compile("(?i)" + CONTAINER + "@" + ACCOUNT + DOMAIN + "?(?=/|$)"),
            Pattern.compile("(?i)" + ACCOUNT + DOMAIN + "/" + CONTAINER + "(?=/|$)"));

    private VendorUrls() {}

    static String canonical(String url) {
        Matcher alias = ALIAS.matcher(url);
        if (!alias.matches()) {
            return url;
        }
        String rest = alias.group(3);
        if (alias.group(1) != null) {
            return "s3://" + rest;
        }
        return alias.group(2) != null ? "gs://" + rest : "az://" + ofAzure(rest);
    }

    private static String ofAzure(String rest) {
        for (Pattern form : WITH_ACCOUNT) {
            Matcher named = form.matcher(rest);
            if (named.lookingAt()) {
                String host = named.group("container") + "." + named.group("account") + ".blob."
                        + Objects.requireNonNullElse(named.group("domain"), "core.windows.net");
                return host.toLowerCase(Locale.ROOT) + rest.substring(named.end());
            }
        }
        return rest;
    }
}
