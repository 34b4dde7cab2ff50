package io.akkord.samples.tables;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Overwrites {@code target} as a user who has privileges only on that table. It begins with the row 1, as does {@code other}. In the
 * statements, a dollar sign stands for the schema of the case.
 */
@Timeout(300)
class DatabaseOverwritesTest {
    private static Session akkord;
    private static int schemas;

    private String schema;

    @BeforeAll
    static void start() {
        akkord = Akkord.inline();
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POSTGRESQL | rows of $.other | CREATE TABLE $.target (id int PRIMARY KEY); \
                CREATE TABLE $.other (id int REFERENCES $.target ON DELETE SET NULL)
            POSTGRESQL | rows of $.other | CREATE TABLE $.target (id int PRIMARY KEY) PARTITION BY LIST (id); \
                CREATE TABLE $.part PARTITION OF $.target DEFAULT; CREATE TABLE $.other (id int REFERENCES $.part ON DELETE CASCADE)
            POSTGRESQL | rows of $.other | CREATE TABLE $.whole (id int PRIMARY KEY) PARTITION BY LIST (id); \
                CREATE TABLE $.target PARTITION OF $.whole DEFAULT; CREATE TABLE $.other (id int REFERENCES $.whole ON DELETE CASCADE)
            POSTGRESQL | $.other inherits | CREATE TABLE $.target (id int); CREATE TABLE $.other () INHERITS ($.target)
            POSTGRESQL | is a view | CREATE TABLE $.other (id int); CREATE VIEW $.target AS TABLE $.other
            POSTGRESQL | the rule also | CREATE TABLE $.target (id int); CREATE TABLE $.other (id int); \
                CREATE RULE also_other AS ON DELETE TO $.target DO ALSO DELETE FROM $.other
            POSTGRESQL | the trigger purge | CREATE TABLE $.target (id int); CREATE TABLE $.other (id int); \
                CREATE FUNCTION $.purge() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN TRUNCATE $.other; END'; \
                CREATE TRIGGER purge AFTER DELETE ON $.target EXECUTE FUNCTION $.purge()
            POSTGRESQL | a policy keeps | CREATE TABLE $.target (id int); CREATE TABLE $.other (id int); \
                ALTER TABLE $.target ENABLE ROW LEVEL SECURITY; CREATE POLICY reads ON $.target FOR SELECT USING (true)
            MARIADB | cannot see | CREATE TABLE $.target (id int PRIMARY KEY); \
                CREATE TABLE $.other (id int REFERENCES $.target (id) ON DELETE CASCADE)
            MARIADB | cannot see | CREATE TABLE $.target (id int PRIMARY KEY, boss int REFERENCES $.target (id) ON DELETE CASCADE); \
                CREATE TABLE $.other (id int REFERENCES $.target (id) ON DELETE SET NULL)
            MARIADB | rows of other | CREATE TABLE $.target (id int PRIMARY KEY); \
                CREATE TABLE $.other (id int REFERENCES $.target (id) ON DELETE CASCADE); GRANT ALL ON $.* TO streamer@'127.0.0.1'
            MARIADB | is a view | CREATE TABLE $.other (id int); CREATE VIEW $.target AS SELECT * FROM $.other
            MARIADB | trigger | CREATE TABLE $.target (id int); CREATE TABLE $.other (id int) ENGINE = MyISAM; \
                CREATE TRIGGER $.also AFTER DELETE ON $.target FOR EACH ROW DELETE FROM $.other
            """)
    void aDeletionThatCouldReachAnotherTableIsRefused(TestDatabase in, String reason, String tables) throws Exception {
        create(in, tables);
        in.administer(inSchema("INSERT INTO $.other (id) VALUES (1)"));

        assertThatThrownBy(() -> overwrite(in))
                .isInstanceOf(TableException.class)
                .hasMessageContaining(inSchema(reason));

        assertThat(in.administer(inSchema("SELECT DISTINCT id FROM $.other"))).containsExactly("1");
        assertThat(in.administer(inSchema("SELECT DISTINCT id FROM $.target"))).containsExactly("1");
        assertThat(DatabaseWritesTest.workingTables(in)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POSTGRESQL | CREATE TABLE $.target (id int PRIMARY KEY, boss int REFERENCES $.target ON DELETE CASCADE) PARTITION BY LIST (id); \
                CREATE TABLE $.one PARTITION OF $.target FOR VALUES IN (1); CREATE TABLE $.rest PARTITION OF $.target DEFAULT
            POSTGRESQL | CREATE TABLE $.base (id int); CREATE TABLE $.target (PRIMARY KEY (id)) INHERITS ($.base); \
                CREATE TABLE $.other (id int REFERENCES $.target ON UPDATE CASCADE)
            MARIADB | CREATE TABLE $.target (id int PRIMARY KEY); CREATE TABLE $.other (id int REFERENCES $.target (id) ON UPDATE CASCADE)
            MARIADB | CREATE TABLE $.target (id int PRIMARY KEY, boss int REFERENCES $.target (id) ON DELETE CASCADE); \
                GRANT ALL ON $.* TO streamer@'127.0.0.1'
            MARIADB | CREATE TABLE $.target (id int PRIMARY KEY) PARTITION BY HASH (id) PARTITIONS 3; ANALYZE TABLE $.target PERSISTENT FOR ALL
            """)
    void aDeletionThatStaysWithinTheTableHappens(TestDatabase in, String tables) throws Exception {
        create(in, tables);

        overwrite(in);

        assertThat(in.administer(inSchema("SELECT id FROM $.target"))).containsExactly("2");
    }

    private void create(TestDatabase in, String tables) throws Exception {
        schema = "overwritten" + ++schemas;
        String user = TestDatabase.USER + (in == MARIADB ? "@'127.0.0.1'" : "");
        in.administer(inSchema("CREATE SCHEMA $; " + tables + "; INSERT INTO $.target (id) VALUES (1);"
                + (in == POSTGRESQL ? "GRANT USAGE ON SCHEMA $" : "GRANT CREATE TEMPORARY TABLES ON streams.*") + " TO "
                + user + "; GRANT SELECT, INSERT, DELETE ON $.target TO " + user));
    }

    private void overwrite(TestDatabase in) throws Exception {
        Tables.in(akkord).sql("select 2 id").write().overwrite().jdbc(in.url(), schema + ".target", in.login());
    }

    private String inSchema(String text) {
        return text.replace("$", schema);
    }
}
