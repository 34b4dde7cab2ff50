package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.formats.name.NameMatching;
import io.akkord.stream.jdbc.UpsertSql.Command;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import io.akkord.table.internal.jdbc.Packets;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.internal.value.JavaTypes;
import java.lang.reflect.RecordComponent;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes records of one class into a table, within one transaction. */
final class TableRows {

    private record Field(RecordComponent component, TargetColumn column) {
        @Nullable
        Object of(Record record) {
            return TargetColumn.plain(JavaTypes.valueOf(component, record));
        }

        List<Object> presentIn(List<Record> records) {
            return records.stream()
                    .flatMap(record -> Stream.ofNullable(of(record)))
                    .toList();
        }
    }

    private static final int NOT_SUPPORTED_IN_BULK = 1295;

    private final Connection connection;
    private final SinkWarnings warnings;
    private final Class<?> type;
    private final Map<String, Field> fields = new HashMap<>();
    private final UpsertSql sql;
    private final boolean writesWholeRows;

    TableRows(Connection connection, Upsert sink, Class<?> type) throws SQLException {
        this.connection = connection;
        this.warnings = new SinkWarnings(sink.name());
        this.type = type;
        List<TargetColumn> columns = sink.columns(connection);
        Set<TargetColumn> keyColumns = keyColumns(sink, columns);
        List<String> key = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        for (RecordComponent component : JavaTypes.components(type)) {
            if (isLeftOut(component, columns)) {
                continue;
            }
            String subject = type.getSimpleName() + "." + component.getName();
            TargetColumn column = find(component.getName(), subject, sink.table(), columns);
            String quoted = Statements.quote(connection, column.name());
            if (fields.put(quoted, new Field(component, column)) != null) {
                throw new StreamException(
                        subject + " and another component both match the column " + quoted + "; rename one");
            }
            (keyColumns.contains(column) ? key : rest).add(quoted);
        }
        if (key.size() != keyColumns.size()) {
            throw new StreamException("the key is " + sink.key() + "; name components of " + type.getSimpleName());
        }
        this.sql = new UpsertSql(Dialect.of(connection), sink.table(), key, rest);
        this.writesWholeRows =
                fields.size() == columns.size() && columns.stream().noneMatch(TargetColumn::isGenerated);
    }

    /** A table of dead letters need not have columns for the original record. */
    private boolean isLeftOut(RecordComponent component, List<TargetColumn> columns) {
        return type == SetAside.class
                && component.getType() == Optional.class
                && NameMatching.candidates(
                                component.getName(),
                                columns.stream().map(TargetColumn::name).toList())
                        .isEmpty();
    }

    static Set<TargetColumn> keyColumns(Upsert sink, List<TargetColumn> columns) {
        return sink.key().stream()
                .map(name -> find(name, "the key is " + sink.key() + ", so " + name, sink.table(), columns))
                .collect(Collectors.toSet());
    }

    private static TargetColumn find(String name, String subject, String table, List<TargetColumn> columns) {
        List<String> names = columns.stream().map(TargetColumn::name).toList();
        List<String> fitting = NameMatching.candidates(name, names);
        if (fitting.size() != 1) {
            throw new StreamException(subject + " needs one column in " + table + ", which has " + names
                    + "; add the column, or correct the name");
        }
        return columns.get(names.indexOf(fitting.getFirst()));
    }

    /** Of several records whose keys are equal for the database, the last one counts. */
    void upsert(List<? extends Record> records) throws SQLException {
        List<Record> latest = lastOfEachKey(records);
        for (Field field : fields.values()) {
            for (Object value : field.presentIn(latest)) {
                field.column().requireExact(value);
            }
        }
        boolean needsUtc = fields.values().stream()
                .anyMatch(field -> field.column().hidesInstants()
                        && latest.stream().anyMatch(record -> field.of(record) instanceof OffsetDateTime));
        SessionZone zone = new SessionZone(connection);
        for (Field field : fields.values()) {
            if (field.column().hidesInstants()) {
                requireSingleInstants(field.column(), field.presentIn(latest), zone, needsUtc);
            }
        }
        if (sql.dialect() == Dialect.POSTGRESQL) {
            // Its driver gives the session the zone of this JVM.
            Statements.update(connection, "SET LOCAL TIME ZONE 'UTC'");
        }
        if (needsUtc) {
            writeInUtc(latest);
        } else {
            write(latest);
        }
    }

    /**
     * Checks the values for a MariaDB or MySQL {@code TIMESTAMP}.
     *
     * @param isUtc whether the session will be set to UTC for the instants of the same batch
     */
    private static void requireSingleInstants(TargetColumn column, List<Object> values, SessionZone zone, boolean isUtc)
            throws SQLException {
        for (Object value : values) {
            if (value instanceof LocalDateTime time
                    && (isUtc ? zone.differsFromUtc(time) : zone.overlapAt(time).isPresent())) {
                String subject = "the local time " + time + " for the TIMESTAMP column " + column.name();
                if (isUtc) {
                    throw new StreamException(
                            subject + " would be stored as UTC instead of in the session's zone, because its"
                                    + " batch also has instants; write only Instants");
                }
                throw new SQLDataException(
                        subject + " occurs twice when the clocks go back; write an Instant instead", "22007");
            }
        }
    }

    private void writeInUtc(List<Record> records) throws SQLException {
        String zone = Statements.texts(connection, "SELECT @@time_zone").getFirst();
        Statements.update(connection, "SET time_zone = '+00:00'");
        write(records);
        // After a failure, nothing is committed, and the connection is not used again.
        Statements.update(connection, "SET time_zone = ?", zone);
    }

    private void write(List<Record> records) throws SQLException {
        Optional<Command> upsert = sql.upsert(connection);
        if (upsert.isEmpty()
                && sql.dialect() == Dialect.POSTGRESQL
                && connection.getMetaData().getDatabaseMajorVersion() >= 12) {
            // A plan that was made for the empty table would scan it for each row of the batch.
            Statements.update(connection, "SET LOCAL plan_cache_mode = force_custom_plan");
        }
        // An upsert builds a whole new row even if the key exists. That fails if another column requires a value, and
        // it
        // uses up the numbers of a sequence.
        List<Record> absent = upsert.isPresent() && writesWholeRows ? records : execute(sql.update(), records);
        if (upsert.isEmpty() && !absent.isEmpty() && sql.lacksUniqueKey(connection)) {
            warnings.warnOfUnprotectedInserts();
        }
        List<Record> skipped = execute(upsert.orElseGet(sql::insertIfAbsent), absent);
        // With this option of MySQL, an update that changes nothing looks like an absent row, and is repeated out of
        // order.
        boolean mayBeReordered =
                String.valueOf(connection.getMetaData().getURL()).contains("useAffectedRows=true");
        if (upsert.isPresent() ? mayBeReordered : !skipped.isEmpty()) {
            execute(sql.update(), records);
        }
    }

    private List<Record> lastOfEachKey(List<? extends Record> records) throws SQLException {
        // The order of access keeps the last record last, also among keys that only a collation makes equal.
        Map<List<Object>, Record> byKey = new LinkedHashMap<>(16, 0.75f, true);
        List<Field> keyFields = fields(sql.key());
        for (Record record : records) {
            List<Object> key = new ArrayList<>();
            for (Field field : keyFields) {
                Object value = record.getClass() == type ? field.of(record) : null;
                if (value == null) {
                    throw new SQLDataException(
                            record + " is not a " + type.getSimpleName() + " with a key; filter such records out");
                }
                key.add(value);
            }
            byKey.put(key, record);
        }
        return List.copyOf(byKey.values());
    }

    /** Returns the records for which the driver does not confirm that a row was written. */
    private List<Record> execute(Command command, List<Record> records) throws SQLException {
        if (records.isEmpty()) {
            return records;
        }
        List<Field> parameters = fields(command.parameters());
        // PostgreSQL keeps the parameter types of a prepared statement, so its text must change when a column does.
        int types = parameters.stream()
                .map(field -> field.column().typeName())
                .toList()
                .hashCode();
        String tag = sql.dialect() == Dialect.POSTGRESQL ? " -- " + types : "";
        try (PreparedStatement statement = connection.prepareStatement(command.sql() + tag)) {
            Packets packets = new Packets(connection, command.sql());
            IntStream.Builder results = IntStream.builder();
            for (Record record : records) {
                List<@Nullable Object> row = parametersOf(record, parameters);
                if (packets.beginsWith(row)) {
                    IntStream.of(statement.executeBatch()).forEach(results);
                }
                for (int i = 0; i < row.size(); i++) {
                    parameters.get(i).column().bind(statement, i + 1, row.get(i));
                }
                statement.addBatch();
            }
            IntStream.of(statement.executeBatch()).forEach(results);
            int[] counts = results.build().toArray();
            // The native upsert of MySQL counts an updated row twice.
            if (command.equals(sql.update())) {
                IntStream.of(counts).filter(rows -> rows > 1).findFirst().ifPresent(warnings::warnOfSeveralRows);
            }
            return IntStream.range(0, counts.length)
                    .filter(at -> counts[at] <= 0)
                    .mapToObj(records::get)
                    .toList();
        } catch (SQLException e) {
            if (sql.dialect() != Dialect.MYSQL || e.getErrorCode() != NOT_SUPPORTED_IN_BULK || records.size() == 1) {
                throw e;
            }
            for (Record record : records) {
                execute(command, List.of(record));
            }
            return records;
        }
    }

    private static List<@Nullable Object> parametersOf(Record record, List<Field> fields) throws SQLException {
        List<@Nullable Object> row = new ArrayList<>(fields.size());
        for (Field field : fields) {
            try {
                row.add(field.column().parameter(field.of(record)));
            } catch (IllegalArgumentException noJson) {
                throw new SQLDataException(field.component().getName() + ": " + noJson.getMessage());
            }
        }
        return row;
    }

    private List<Field> fields(List<String> columns) {
        return columns.stream()
                .map(name -> Objects.requireNonNull(fields.get(name)))
                .toList();
    }
}
