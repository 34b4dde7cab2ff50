package io.akkord.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A local connection with a view of a file. All tests of a class share its session. */
abstract class WithConnection {
    @TempDir
    static Path folder;

    static String url;
    static Connection connection;

    @BeforeAll
    static void connect() throws IOException, SQLException {
        Path sales = Files.writeString(
                folder.resolve("sales.csv"),
                "city,price,day\nBonn,3.5,2026-01-02\nUlm,4,2026-01-02\nBonn,2,2026-01-03\n");
        Path init = Files.writeString(folder.resolve("init.sql"), "create view all_sales as from '" + sales + "';");
        url = "jdbc:akkord:local?timeZone=+02:00&init=" + init;
        connection = DriverManager.getConnection(url);
    }

    @AfterAll
    static void disconnect() throws SQLException {
        connection.close();
    }

    static List<String> column(ResultSet rows, String label) throws SQLException {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(rows.getString(label));
        }
        return values;
    }
}
