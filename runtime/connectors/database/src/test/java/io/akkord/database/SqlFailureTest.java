package io.akkord.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlFailureTest {

    @ParameterizedTest
    @CsvSource({
        "08006, OUTAGE",
        "57P01, OUTAGE",
        "53300, OUTAGE",
        "25006, OUTAGE",
        "40P01, CONFLICT",
        "55P03, CONFLICT",
        "57014, LIMIT",
        "25P04, LIMIT",
        "53200, LIMIT",
        "23505, VALUE",
        "53400, PERMANENT",
        "28P01, PERMANENT",
        "08004, PERMANENT"
    })
    void anErrorOfPostgresIsKnownByItsState(String state, SqlFailure kind) {
        assertThat(SqlFailure.of(new SQLException("", state))).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            no more connections allowed (max_client_conn)                                       | OUTAGE
            query_wait_timeout                                                                  | OUTAGE
            server conn crashed?                                                                | OUTAGE
            server login has been failing, try again later (server_login_retry)                 | OUTAGE
            server login has been failing, cached error: connect failed (server_login_retry)    | OUTAGE
            server login has been failing, cached error: database "shop" does not exist         | PERMANENT
            SASL authentication failed                                                          | PERMANENT
            no such database: shop                                                              | PERMANENT
            unsupported startup parameter: options                                              | PERMANENT
            transaction blocks not allowed in statement pooling mode                            | PERMANENT
            query timeout                                                                       | LIMIT
            """)
    void anErrorOfPgBouncerIsKnownByItsWords(String words, SqlFailure kind) {
        SQLException error = new SQLException("FATAL: " + words, "08P01");

        assertThat(SqlFailure.of(error)).isEqualTo(kind);
        assertThat(SqlFailure.endsConnection(error)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "HY000, 1020, CONFLICT",
        "HY000, 1205, CONFLICT",
        "HY000, 1290, OUTAGE",
        "08004, 1040, OUTAGE",
        "70100, 1927, OUTAGE",
        "70100, 1969, LIMIT",
        "45000, 1644, VALUE",
        "08S01, 1153, PERMANENT",
        "28000, 1045, PERMANENT",
        "HY000, 1364, PERMANENT"
    })
    void anErrorOfMariaDbIsKnownByItsCodeEvenIfTheDriverCallsItTransient(String state, int code, SqlFailure kind) {
        assertThat(SqlFailure.of(new SQLTransientConnectionException("", state, code)))
                .isEqualTo(kind);
    }
}
