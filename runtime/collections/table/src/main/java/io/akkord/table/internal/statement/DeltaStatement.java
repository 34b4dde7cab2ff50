package io.akkord.table.internal.statement;

import io.akkord.table.DeltaTable;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.lakewrite.Subqueries;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.TableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses and runs one statement that changes a Delta Lake table. The syntax is Spark's, with the table's URL in single quotes. */
final class DeltaStatement {
    static final String FORMS = """
            create [or replace] table [if not exists] 'URL' [partitioned by (COLUMNS)] as QUERY;
            insert [with schema evolution] into 'URL' [by name | (COLUMNS)] [replace where CONDITION] QUERY;
            insert [with schema evolution] overwrite 'URL' [by name | (COLUMNS)] QUERY;
            merge [with schema evolution] into 'URL' t using SOURCE s on t.KEY = s.KEY [and ...]
                when matched then update set * when not matched then insert *;
            delete from 'URL' [where CONDITION];
            optimize 'URL';
            vacuum 'URL' [retain N hours [force]];""";

    private static final Pattern START = Pattern.compile(
            "(?is)(create(\\s+or\\s+replace)?\\s+table(\\s+if\\s+not\\s+exists)?|delete\\s+from|optimize|vacuum"
                    + "|(insert|merge)(\\s+with\\s+schema\\s+evolution)?\\s+(into|overwrite)(\\s+table)?)\\s*'.*");

    private final SqlTokens tokens;
    private final Tables tables;
    private final Function<String, Table> query;
    private final List<@Nullable Object> values;
    private int at;
    private String url = "";

    /** @param query resolves a part of the statement with the views and values of its session */
    DeltaStatement(String statement, List<@Nullable Object> values, Tables tables, Function<String, Table> query) {
        this.tokens = new SqlTokens(statement);
        this.values = values;
        this.tables = tables;
        this.query = query;
    }

    static boolean isOne(String statement) {
        return START.matcher(SqlTokens.withoutComments(statement).strip()).matches();
    }

    /** Returns a sentence about what has changed. */
    String run() {
        if (takes("create")) {
            return create();
        } else if (takes("insert")) {
            return insert();
        } else if (takes("merge")) {
            return merge();
        } else if (takes("delete", "from")) {
            DeltaTable table = DeltaTable.forPath(tables, url());
            if (at < tokens.size()) {
                expect("where");
                return report(withValues(rest(), table::delete));
            }
            return report(table.delete("true"));
        } else if (takes("optimize")) {
            DeltaTable table = DeltaTable.forPath(tables, url());
            expectEnd();
            return table.compact()
                    .map(commit -> "joined " + count(commit.filesRemoved(), "file") + " into " + commit.filesAdded()
                            + inVersion(commit))
                    .orElse("no files of " + url + " need to be joined");
        }
        return vacuum();
    }

    private String create() {
        boolean replaces = takes("or", "replace");
        expect("table");
        boolean mayExist = !replaces && takes("if", "not", "exists");
        url();
        var _ = takes("using", "delta");
        List<String> keys = takes("partitioned", "by") ? names() : List.of();
        expect("as");
        TableWriter writer = query.apply(rest()).write().partitionBy(keys.toArray(String[]::new));
        try {
            return report((replaces ? writer.overwriteSchema() : writer).delta(url));
        } catch (TableException refused) {
            if (mayExist && String.valueOf(refused.getMessage()).endsWith(DeltaWrites.EXISTS)) {
                return url + " exists already";
            }
            throw refused;
        }
    }

    private String insert() {
        boolean evolves = takes("with", "schema", "evolution");
        boolean overwrites = takes("overwrite");
        if (!overwrites) {
            expect("into");
        }
        var _ = takes("table");
        List<String> columns = tables.delta(url()).columns();
        boolean isByName = takes("by", "name");
        if (!isByName && tokens.is(at, "(") && !beginsQuery(at + 1) && !tokens.is(at + 1, "(")) {
            columns = Names.requireDistinct(names());
        }
        String condition = !overwrites && takes("replace", "where") ? condition() : "";
        TableWriter writer = (isByName ? query.apply(rest()) : byPosition(rest(), columns)).write();
        TableWriter evolving = evolves ? writer.mergeSchema() : writer;
        if (!condition.isEmpty()) {
            return report(withValues(condition, evolving::replaceWhere).delta(url));
        }
        return report((overwrites ? evolving.overwrite() : evolving.append()).delta(url));
    }

    private Table byPosition(String sql, List<String> columns) {
        int given = query.apply(sql).columns().size();
        if (given != columns.size()) {
            throw new TableException("the query has " + count(given, "column") + " for " + columns
                    + "; match them with BY NAME after the table");
        }
        return query.apply("FROM (" + sql + "\n) AS " + Sql.name("#") + "(" + Sql.list(columns, Sql::name) + ")");
    }

    private boolean beginsQuery(int index) {
        return tokens.is(index, "select", "from", "with", "values")
                && !tokens.is(index - 1, "distinct", ".")
                && !tokens.is(index + 1, "time");
    }

    private String condition() {
        int begin = at;
        while (at < tokens.size() && !beginsQuery(at)) {
            at = tokens.after(at);
        }
        if (at == begin || at == tokens.size()) {
            throw unexpected("a condition, and then a query that begins with SELECT, FROM, WITH or VALUES");
        }
        return tokens.text(begin, at);
    }

    private String merge() {
        boolean evolves = takes("with", "schema", "evolution");
        expect("into");
        var _ = tables.delta(url()).columns();
        String alias = takes("as") || !tokens.is(at, "using") ? name() : "";
        expect("using");
        int begin = at;
        at = tokens.find(at, "on", "using");
        String source = tokens.text(begin, at);
        List<String> keys = takes("using") ? names() : equalKeys(alias);
        expect("when", "matched", "then", "update");
        if (!takes("by", "name")) {
            expect("set", "*");
        }
        expect("when", "not", "matched", "then", "insert");
        if (!takes("by", "name")) {
            expect("*");
        }
        expectEnd();
        TableWriter writer = query.apply("FROM " + source)
                .write()
                .merge(keys.getFirst(), keys.subList(1, keys.size()).toArray(String[]::new));
        return report((evolves ? writer.mergeSchema() : writer).delta(url));
    }

    private List<String> equalKeys(String target) {
        expect("on");
        List<String> keys = new ArrayList<>();
        do {
            boolean isEquality = at + 6 < tokens.size()
                    && tokens.is(at + 1, ".")
                    && tokens.is(at + 3, "=")
                    && tokens.is(at + 5, ".")
                    && tokens.name(at + 2).equalsIgnoreCase(tokens.name(at + 6))
                    && tokens.name(at).equalsIgnoreCase(target)
                            != tokens.name(at + 4).equalsIgnoreCase(target);
            if (!isEquality) {
                throw unexpected("a comparison such as t.id = s.id, of columns with the same name");
            }
            keys.add(tokens.name(at + 2));
            at += 7;
        } while (takes("and"));
        return keys;
    }

    private String vacuum() {
        expect("vacuum");
        DeltaTable table = DeltaTable.forPath(tables, url());
        long deleted;
        if (takes("retain")) {
            if (at == tokens.size() || !tokens.name(at).matches("\\d{1,9}")) {
                throw unexpected("a whole number");
            }
            Duration retention = Duration.ofHours(Long.parseLong(name()));
            expect("hours");
            boolean isForced = takes("force");
            expectEnd();
            deleted = isForced ? table.forceVacuum(retention) : table.vacuum(retention);
        } else {
            expectEnd();
            deleted = table.vacuum();
        }
        return "deleted " + count(deleted, "file") + " of " + url;
    }

    /** A condition takes only the values that it uses, so they are numbered anew. */
    private <T> T withValues(String condition, BiFunction<String, @Nullable Object[], T> use) {
        List<Table> subqueries = new ArrayList<>();
        String closed = withoutSubqueries(new SqlTokens(condition), subqueries);
        List<Integer> used = SqlScript.placeholders(closed);
        Supplier<@Nullable Object[]> arguments = () -> {
            List<@Nullable Object> all = new ArrayList<>(values);
            subqueries.forEach(rows -> all.add(valuesOf(rows)));
            return used.stream().map(all::get).toArray();
        };
        List<String> read = subqueries.stream()
                .flatMap(rows -> TableAccess.INSTANCE.query(rows.tasks()).scanned().stream())
                .flatMap(source -> source instanceof LakeSource lake ? Stream.of(lake.location()) : Stream.empty())
                .toList();
        return use.apply(
                SqlScript.replace(closed, number -> "{" + used.indexOf(number) + "}"),
                read.isEmpty() ? arguments.get() : new Object[] {new Subqueries(read, arguments)});
    }

    /** Several queries of a write evaluate its condition, so each subquery is replaced by a list of its values. */
    private String withoutSubqueries(SqlTokens condition, List<Table> subqueries) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        int next = 0;
        while (next < condition.size()) {
            if (condition.is(next, "(") && condition.is(next + 1, "select", "from", "with")) {
                int end = condition.after(next);
                text.append(condition.text(copied, next))
                        .append("\n(SELECT unnest({")
                        .append(values.size() + subqueries.size())
                        .append("})) ");
                subqueries.add(query.apply(condition.text(next + 1, end - 1)));
                copied = end;
                next = end;
            } else {
                next++;
            }
        }
        return text + condition.text(copied, condition.size());
    }

    private static List<@Nullable Object> valuesOf(Table rows) {
        if (rows.columns().size() != 1) {
            throw new TableException(
                    "a subquery in the condition of a change must have one column, but has " + rows.columns());
        }
        List<@Nullable Object> found = new ArrayList<>();
        rows.rows().forEach(row -> found.add(row.get(0)));
        return found;
    }

    private String report(DeltaCommit commit) {
        String removed = commit.rowsRemoved() < 0 ? "all older rows" : count(commit.rowsRemoved(), "row");
        return "wrote " + count(commit.rowsWritten(), "row")
                + (commit.rowsRemoved() == 0 ? "" : " and removed " + removed) + inVersion(commit);
    }

    private String inVersion(DeltaCommit commit) {
        return " in version " + commit.version() + " of " + url;
    }

    private static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    private String url() {
        if (at == tokens.size() || !tokens.text(at, at + 1).startsWith("'")) {
            throw unexpected("the URL of a table in single quotes");
        }
        url = name();
        return url;
    }

    private String name() {
        if (at == tokens.size()) {
            throw unexpected("a name");
        }
        return tokens.name(at++);
    }

    private List<String> names() {
        expect("(");
        List<String> names = new ArrayList<>();
        do {
            names.add(name());
        } while (takes(","));
        expect(")");
        return names;
    }

    private String rest() {
        return tokens.text(at, tokens.size());
    }

    private boolean takes(String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!tokens.is(at + i, words[i])) {
                return false;
            }
        }
        at += words.length;
        return true;
    }

    private void expect(String... words) {
        if (!takes(words)) {
            throw unexpected(String.join(" ", words).toUpperCase(Locale.ROOT));
        }
    }

    private void expectEnd() {
        if (at < tokens.size()) {
            throw unexpected("its end");
        }
    }

    private TableException unexpected(String wanted) {
        String found = at < tokens.size() ? "has \"" + tokens.text(at, Math.min(tokens.size(), at + 7)) + "\"" : "ends";
        return new TableException("the statement " + found + " where Akkord expects " + wanted
                + ". These statements change a Delta Lake table:\n"
                + FORMS.indent(2).stripTrailing());
    }
}
