package io.akkord.table;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.SchemaCache;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Joins and set operations of two tables, whose columns are checked first: the engine would cast texts to numbers without a word. */
record TablePair(Table left, Table right) {
    private static final String LEFT_NAME = "left table";
    private static final String RIGHT_NAME = "right table";
    static final String LEFT = Sql.name(LEFT_NAME);
    static final String RIGHT = Sql.name(RIGHT_NAME);

    Table join(JoinOn on, JoinKind kind) {
        on.keys().forEach(key -> requireComparable(key.left(), key.right()));
        List<String> shared = on.keys().stream()
                .filter(key -> Names.indexOf(key.left(), List.of(key.right())) == 0)
                .map(JoinOn.Key::left)
                .toList();
        List<Expr> columns = new ArrayList<>();
        for (String name : left.names()) {
            columns.add(Names.indexOf(name, shared) < 0 ? Exprs.left(name) : sharedKey(name, kind));
        }
        for (String name : kind == JoinKind.SEMI || kind == JoinKind.ANTI ? List.<String>of() : right.names()) {
            if (Names.indexOf(name, shared) < 0) {
                columns.add(Exprs.right(name).as(Names.indexOf(name, left.names()) < 0 ? name : name + "_right"));
            }
        }
        String tables = LEFT + " " + kind.name().replace('_', ' ') + " JOIN " + RIGHT;
        return table(
                BoundSql.of("SELECT ", BoundSql.list(columns, Expr::selected), " FROM ", tables, " ON ", on.sql()),
                Names.requireDistinct(columns.stream().map(Expr::toString).toList()),
                ColumnUse.LISTED);
    }

    private static Expr sharedKey(String name, JoinKind kind) {
        return switch (kind) {
            case RIGHT -> Exprs.right(name);
            case FULL -> Exprs.left(name).orElse(Exprs.right(name));
            default -> Exprs.left(name);
        };
    }

    Table combine(String operator) {
        Stream.concat(left.names().stream(), right.names().stream())
                .distinct()
                .forEach(name -> requireComparable(name, name));
        String select = "SELECT " + Sql.list(left.names(), Sql::name) + " FROM ";
        return table(
                BoundSql.of(select, LEFT, " ", operator, " ", select, RIGHT),
                left.names(),
                operator.equals("UNION ALL") ? ColumnUse.LISTED : ColumnUse.LISTED_AND_READ);
    }

    private Table table(BoundSql query, List<String> names, ColumnUse columnUse) {
        return new Table(
                left.runner,
                left.runner
                        .context()
                        .table(query.over(Map.of(LEFT_NAME, left.relation, RIGHT_NAME, right.relation), columnUse)),
                SchemaCache.ofNames(names));
    }

    private void requireComparable(String inLeft, String inRight) {
        String one = typeOf(inLeft, left, LEFT_NAME);
        String other = typeOf(inRight, right, RIGHT_NAME);
        boolean isUntyped = one.contains("\"NULL\"") || other.contains("\"NULL\"");
        if (!isUntyped && !family(one).equalsIgnoreCase(family(other))) {
            throw new TableException(String.format(
                    "%1$s is %2$s in the left table, but %3$s is %4$s in the right one; cast one of them,"
                            + " for example using with(%3$s, col(%3$s).cast(\"%2$s\"))",
                    Sql.name(inLeft), one, Sql.name(inRight), other));
        }
    }

    private static String typeOf(String column, Table table, String side) {
        List<Column> schema = table.sampledSchema();
        return schema.get(Names.require(column, Names.of(schema), "the " + side))
                .type();
    }

    static String family(String type) {
        return SqlType.parse(type)
                .withScalars(scalar -> SqlType.scalar(
                        switch (scalar.text()) {
                            case "DATE", "TIMESTAMP_S", "TIMESTAMP_MS", "TIMESTAMP_NS" -> "TIMESTAMP";
                            case "TIMESTAMPTZ_NS" -> "TIMESTAMP WITH TIME ZONE";
                            case "TIME_NS" -> "TIME";
                            case "UUID" -> "VARCHAR";
                            default ->
                                scalar.isNumber()
                                        ? "NUMBER"
                                        : scalar.text().startsWith("ENUM") ? "VARCHAR" : scalar.text();
                        }))
                .toString();
    }
}
