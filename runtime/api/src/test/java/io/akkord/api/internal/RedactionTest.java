package io.akkord.api.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedactionTest {

    private static final List<String> FORMS = List.of(
            "postgresql://ada:%s@db:5432/graphs",
            "jdbc:postgresql://ada:%s@db/graphs?ssl=true",
            "postgresql:/ada:%s@db",
            "ada:%s@db:5432",
            "jdbc:postgresql://db?password=%s",
            "jdbc:postgresql://db:5432/graphs?user=ada&sslpassword=%s&ssl=true",
            "jdbc:postgresql://db/graphs&password=%s",
            "jdbc:sqlserver://db:1433;PWD=%s;encrypt=true",
            "jdbc:oracle:thin:ada/%s@db:1521/graphs",
            "host=db password=%s",
            "https://host/a.csv?sig=%s");

    @Test
    void noPartOfAPasswordIsShownWhateverItContains() {
        for (String form : FORMS) {
            for (String middle :
                    List.of("", "%", "%40", "!", "@", ":", "/", "?", ";", "&", "#", "=", " ", "$1", "\n")) {
                String url = form.formatted("Zebra" + middle + "Yak");

                assertThat(List.of(
                                Redaction.value(url),
                                Redaction.address(url),
                                Redaction.message("Unable to parse " + url, url)))
                        .as(url)
                        .noneMatch(shown -> shown.contains("Zebra") || shown.contains("Yak"));
            }
        }
    }

    @Test
    void theHostAndTheDatabaseRemainVisible() {
        assertThat(Redaction.value("postgresql://ada:Zebra@db:5432/graphs?a=b"))
                .isEqualTo("postgresql://***@db:5432/graphs?***");
        assertThat(Redaction.value("postgresql://ada:Zebra/graphs")).isEqualTo("postgresql://ada:***");
        assertThat(Redaction.address("jdbc:sqlserver://db:1433;user=ada@firm")).isEqualTo("jdbc:sqlserver://db:1433");
        assertThat(Redaction.message("no answer (https://host/a?sig=Zebra), giving up"))
                .isEqualTo("no answer (https://host/a), giving up");
    }

    @Test
    void valuesWithoutCredentialsAreUnchanged() {
        for (String value : List.of(
                "3 minuts",
                "/home/ada@firm/202?",
                "host:port",
                "s3://bucket/model@v1",
                "jdbc:postgresql://one:5432,[::1]:5432/graphs",
                "jdbc:oracle:thin:@db:1521/graphs")) {
            assertThat(Redaction.value(value)).isEqualTo(value);
            assertThat(Redaction.hasPassword(value)).as(value).isFalse();
        }
    }

    @Test
    void aPasswordWithSeparatorsIsRecognisedButAUserNameIsNot() {
        assertThat(List.of("jdbc:mysql://ada:a/b@db", "jdbc:mysql://ada:a?b@db", "jdbc:x://db?passwd=a"))
                .allMatch(Redaction::hasPassword);
        assertThat(List.of("jdbc:mysql://ada@db/a", "jdbc:sqlserver://db:1433;user=ada@firm"))
                .noneMatch(Redaction::hasPassword);
    }

    @Test
    void causesAndSuppressedExceptionsAreRedactedToo() {
        Exception harmless = new IOException("refused");
        Exception thrown = new IllegalStateException("failed", new IOException("bad password=Zebra", harmless));
        thrown.addSuppressed(new IOException("at https://ada:Zebra@host"));
        StringWriter trace = new StringWriter();

        Redaction.exception(thrown, Redaction::message).printStackTrace(new PrintWriter(trace));

        assertThat(trace.toString())
                .contains("IllegalStateException: failed", "***@host", "refused")
                .doesNotContain("Zebra");
        assertThat(Redaction.exception(harmless, Redaction::message)).isSameAs(harmless);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://b.s3.invalid/k?X-Amz-Algorithm=A&X-Amz-Credential=Zebra%2F1&X-Amz-Security-Token=Zebra&X-Amz-Signature=Zebra",
                "https://b.invalid/k?AWSAccessKeyId=id&Expires=1&Signature=Zebra%3D",
                "https://a.blob.invalid/c/k?sv=2024-11-04&amp;sig=Zebra%2B",
                "https://storage.invalid/b/k?X-Goog-Credential=Zebra&x-goog-signature=Zebra",
                "{\"url\":\"https://h.invalid/k?a=1\\u0026sig=Zebra\"}",
                "https://proxy.invalid/?to=https%3A%2F%2Fh.invalid%2Fk%3Fsig%3DZebra",
                "https://h.invalid/k?access_token=Zebra",
                "AccountName=a;AccountKey=Zebra==;",
                "amqp://ada:Zebra@h.invalid",
                "401 for GET /charges, Authorization: Bearer Zebra",
                "proxy-authorization: basic Zebra==",
                "{\"Authorization\": \"Token Zebra\"}",
                "{\\\"Authorization\\\":\\\"Bearer Zebra\\\"}",
                "headers {Accept=[*/*], Authorization=[Bearer Zebra]}",
                "Authorization: Zebra0123456789",
                "Authorization: SharedKey account:Zebra0123=",
                "Authorization: AWS4-HMAC-SHA256 Credential=Zebra/1, SignedHeaders=host;range, Signature=Zebra",
                "Authorization: Digest username=\"ada\", response=\"Zebra\"",
                "X-Api-Key: Zebra",
                "invalid Bearer eyJhbGciOiJIUzI1NiJ9.Zebra.x"
            })
    void noRedactionKeepsASignatureOrAnAuthorizationHeader(String text) {
        String masked = Redaction.credentials(text);

        assertThat(List.of(masked, Redaction.text(text), Redaction.message(text), Redaction.name(text)))
                .noneMatch(shown -> shown.contains("Zebra"));
        assertThat(Redaction.credentials(masked)).isEqualTo(masked);
        assertThat(Redaction.name(text)).isNotEqualTo(Redaction.name(text.replace("Zebra", "Zebu0")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "card authorization: declined",
                "card authorization: AUTH-2027-000123",
                "authorization:order-1234567",
                "authorization=insufficient-funds for order 7",
                "the bearer of this note",
                "WWW-Authenticate: Bearer error_description=\"expired\"",
                "unexpected token=FOO",
                "https://shop.invalid/a?design=7&bypass=1"
            })
    void theStoredTextOfAnExceptionKeepsWhatOnlyResemblesACredential(String text) {
        assertThat(Redaction.credentials(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db.invalid:5432/shop: ERROR: duplicate key value Detail: Key (k)=(Zebra) already exists.",
                "task Staging.add#2 failed: TableException: jdbc:mariadb://db.invalid/shop: Duplicate entry 'Zebra' for key 'k'",
                "tries=1 failureMessage=jdbc:sqlite:/my data/shop.db: the column k of type varchar would round or cut Zebra; round it",
                "several new rows have the key [k] = [Zebra] for the table t at jdbc:postgresql://db.invalid/shop",
                "Several rows for the Delta table /lake/t have the key [k, n] = [Zebra, 1], so it is unclear",
                "java.sql.SQLException: Binder Error: Could not find key \"Zebra\" in struct",
                "Catalog Error: Sequence with name Zebra does not exist!"
            })
    void anErrorOfSqlKeepsItsOriginAndLosesTheValuesThatItQuotes(String message) {
        String masked = Redaction.sqlError(message);

        assertThat(masked).doesNotContain("Zebra").endsWith(" " + Redaction.MASK);
        assertThat(message).startsWith(masked.replace(Redaction.MASK, ""));
    }

    @Test
    void aTextThatOnlyNamesADatabaseIsNoErrorOfSql() {
        String label = "write the table t at jdbc:postgresql://db.invalid/shop: prepare";

        assertThat(Redaction.sqlError(label)).isEqualTo(label);
    }

    @Test
    void generatedSqlKeepsItsShapeAndLosesItsConstants() {
        assertThat(Redaction.sqlConstants("-- 2 tasks\nFROM input1 WHERE \"a'#1\" IN ('x''y', '\"', 1.5e-7, true)"
                        + " AND b = CAST(12.5 AS DECIMAL(4,1))"))
                .isEqualTo("-- 2 tasks\nFROM input1 WHERE \"a'#1\" IN (?, ?, ?, ?) AND b = CAST(? AS DECIMAL(4,1))");
    }

    @Test
    void theTextOfAUserLosesItsSecretsAndNothingElse() {
        Map.of(
                        "at postgresql://ada:Ze@b/ra@db:5432/x?ssl=true, twice",
                        "at postgresql://***@db:5432/x?ssl=true, twice",
                        "jdbc:x://db?user=ada&password=Zebra&ssl=true failed",
                        "jdbc:x://db?user=ada&password=***&ssl=true failed",
                        "jdbc:oracle:thin:ada/Zebra@db",
                        "jdbc:oracle:thin:***@db",
                        "https://host/a.csv?sig=Zebra&v=2",
                        "https://host/a.csv?sig=***&v=2",
                        "{\"apiKey\": \"Ze\\\"bra\", \"n\": 1}",
                        "{\"apiKey\": ***, \"n\": 1}",
                        "f(password = 'Ze''b ra', n = 1)",
                        "f(password = ***, n = 1)",
                        "Password: Zebra was wrong",
                        "Password: *** was wrong")
                .forEach((text, shown) -> assertThat(Redaction.text(text)).isEqualTo(shown));
        assertThat(List.of(
                        "track at https://shop.invalid:8443/t/7 or write to help@shop.invalid",
                        "{\"url\":\"https://shop.invalid/a\",\"mail\":\"ada@shop.invalid\"}",
                        "GET https://shop.invalid:8443/orders?by=ada@firm gave 500",
                        "pass=2 rows=500",
                        "unexpected token: }",
                        "jdbc:oracle:thin:@db:1521/graphs"))
                .allMatch(text -> Redaction.text(text).equals(text));
    }
}
