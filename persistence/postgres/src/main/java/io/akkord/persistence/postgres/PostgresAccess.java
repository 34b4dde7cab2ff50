package io.akkord.persistence.postgres;

import io.akkord.api.internal.Redaction;
import io.akkord.database.Connections;
import io.akkord.database.PostgresSessions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * How to reach the journal in a PostgreSQL database. Its text does not show the password.
 *
 * @param url {@code jdbc:postgresql://host:port/database}, with options of the driver if need be
 * @param user name of the database's user
 * @param password empty for none
 * @param schema of the tables: a lower-case name without quotes
 * @param connectSeconds how long reaching the server may take, at least 1
 */
public record PostgresAccess(String url, String user, String password, String schema, int connectSeconds) {

    public static final String URL_PREFIX = "jdbc:postgresql:";
    public static final String SCHEMA_NAME = "[a-z_][a-z0-9_]{0,62}";

    private static final String HOST = "(?:\\[[^\\]@/]*]|[^:@/,;&=]*|[\\p{XDigit}:]+(?=:\\d))(?::0*[1-9]\\d{0,4})?";
    private static final Pattern PLACE =
            Pattern.compile(URL_PREFIX + "(?://|//" + HOST + "(?:," + HOST + ")*/[^/]*|[^/:]*)");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern PORT = Pattern.compile(":(\\d{5})[,/]");

    /** How long reaching the server may take unless told otherwise, seconds: a busy machine answers late. */
    private static final int CONNECT_SECONDS = 10;

    /** How long a server that was reached may take to let the user in, and for an answer: it may be busy. */
    private static final int ANSWER_SECONDS = 8;

    public PostgresAccess {
        if (!isWellFormed(url)) {
            throw new IllegalArgumentException("the address is \"" + Redaction.value(url)
                    + "\"; give one such as jdbc:postgresql://127.0.0.1:5432/akkord");
        }
        if (!schema.matches(SCHEMA_NAME)) {
            throw new IllegalArgumentException(
                    "the schema is \"" + schema + "\"; use lower-case letters, digits and _");
        }
    }

    /**
     * Tells whether the driver can parse a URL. It must not be given any other, because it then writes the URL, or the part that it
     * took for a port, to its log and into its exceptions.
     */
    public static boolean isWellFormed(String url) {
        String place = url.split("\\?", 2)[0];
        int database = place.lastIndexOf('/') + 1;
        return PLACE.matcher(place).matches()
                && !Redaction.hasPassword(place.substring(database))
                && PORT.matcher(place).results().allMatch(port -> Integer.parseInt(port.group(1)) <= 65_535)
                && !BAD_ESCAPE.matcher(url.substring(database)).find();
    }

    /** With the usual time to reach the server. */
    public PostgresAccess(String url, String user, String password, String schema) {
        this(url, user, password, schema, CONNECT_SECONDS);
    }

    /**
     * A connection for a few short questions, apart from the pool of the journal.
     *
     * @param application name by which the server lists it, such as the address of this node
     * @throws io.akkord.persistence.store.JournalUnavailableException with the cause and what to do, at
     *     once if the machine refuses, and within {@link #connectSeconds} if nobody answers
     */
    public Connection connect(String application) {
        return connect(application, connectSeconds, ANSWER_SECONDS);
    }

    /** As {@link #connect(String)}, for a caller that must try again soon. An answer may take the timeout, and reaching a server half of it. */
    public Connection connect(String application, Duration timeout) {
        int seconds = (int) Math.max(2, timeout.toSeconds());
        return connect(application, Math.min(connectSeconds, seconds / 2), seconds);
    }

    /** As {@link #connect(String)}, for reading much: an answer may take its time, and so may whoever reads. */
    public Connection connectPatiently(String application) {
        return connect(application, connectSeconds, 0);
    }

    private Connection connect(String application, int reachSeconds, int answerSeconds) {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("password", password);
        properties.setProperty("ApplicationName", application);
        properties.setProperty("connectTimeout", Integer.toString(reachSeconds));
        properties.setProperty("loginTimeout", Integer.toString(reachSeconds + ANSWER_SECONDS));
        properties.setProperty("socketTimeout", Integer.toString(answerSeconds));
        properties.setProperty("targetServerType", "primary");
        try {
            return PostgresSessions.prepare(Connections.connect(url, properties), answerSeconds == 0);
        } catch (SQLException e) {
            throw PostgresProblems.explain(this, e);
        }
    }

    /** The address without options, which may hold secrets. */
    String place() {
        return Redaction.address(url);
    }

    @Override
    public String toString() {
        return place() + " as " + user + ", schema " + schema;
    }
}
