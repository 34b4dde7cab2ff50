package io.akkord.cluster.postgres;

import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/** One server for all tests of this JVM, as it takes seconds to start; each test has a schema of its own in it. */
public final class SharedServer {

    private static final PostgresServer SERVER = PostgresServer.startWithoutSync();
    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private SharedServer() {}

    /** The server itself. A test that stops it starts it again, and none closes it. */
    public static PostgresServer get() {
        return SERVER;
    }

    /** A new journal without events. */
    public static PostgresAccess journal() {
        PostgresAccess access = withoutTables();
        new PostgresSchema(access).create();
        return access;
    }

    /** A name for a journal that was not made. */
    public static PostgresAccess withoutTables() {
        PostgresAccess access = SERVER.access();
        return new PostgresAccess(
                access.url(), access.user(), access.password(), "journal_" + SCHEMAS.incrementAndGet());
    }

    /** Settings, as lines of HOCON, by which a node uses the journal. */
    public static String settings(PostgresAccess access) {
        return """
                akkord.journal.backend = postgresql
                akkord.journal.postgresql.url = "%s"
                akkord.journal.postgresql.user = "%s"
                akkord.journal.postgresql.password = "%s"
                akkord.journal.postgresql.schema = "%s"
                """.formatted(access.url(), access.user(), access.password(), access.schema());
    }

    /** Starts a node in this JVM that uses the journal. */
    static AkkordNode node(PostgresAccess journal, Path directory) {
        String settings = settings(journal) + "akkord.directory = \"" + directory + "\"";
        return AkkordNode.start(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "local");
    }
}
