package io.akkord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionsTest extends WithConnection {
    private Connection own;
    private Statement statement;

    @BeforeEach
    void open() throws SQLException {
        own = DriverManager.getConnection(url);
        statement = own.createStatement();
    }

    @AfterEach
    void close() throws SQLException {
        own.close();
    }

    private List<String> values(String query) throws SQLException {
        return column(statement.executeQuery(query), "name");
    }

    @Test
    void aRollbackUndoesTheDefinitionsSinceTheLastCommit() throws SQLException {
        own.setAutoCommit(false);
        statement.execute("create table kept as select 'first' as name");
        own.commit();
        statement.execute("create or replace table kept as select 'second' as name");
        statement.execute("drop view all_sales");
        statement.execute("create macro twice(a) as 2 * a");

        own.rollback();

        assertThat(values("show tables")).containsExactly("all_sales", "kept");
        assertThat(values("from kept")).containsExactly("first");
        assertThatThrownBy(() -> values("select twice(1) as name")).hasMessageContaining("twice");
    }

    @Test
    void aRollbackIsRefusedIfAutoCommitHasCommittedADefinition() throws SQLException {
        own.rollback();
        statement.execute("create view one as select 1");

        assertThatThrownBy(own::rollback).isInstanceOf(SQLException.class).hasMessageContaining("auto-commit");
    }

    @Test
    void theNextBorrowerOfAPooledConnectionSeesNothingOfTheLast() throws SQLException {
        String hour = "select hour(timestamptz '2026-01-01 00:00:00+00') as name";
        own.beginRequest();
        statement.execute("create view one as select 1");
        statement.execute("set timezone = 'Asia/Tokyo'");
        assertThat(values(hour)).containsExactly("9");

        own.endRequest();

        assertThat(values("show tables")).containsExactly("all_sales");
        assertThat(values(hour)).containsExactly("2");
    }
}
