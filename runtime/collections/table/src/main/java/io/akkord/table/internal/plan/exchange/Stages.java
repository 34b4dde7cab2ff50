package io.akkord.table.internal.plan.exchange;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.Expression;
import io.akkord.table.internal.plan.syntax.Field;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.StageSizes;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The stages of a plan so far. A fragment ends as one, and others begin by reading that. */
public final class Stages {
    public static final int MOST_BUCKETS = 1024;

    /** Estimates err: an exchange has at most so many times fewer readers than writers. */
    private static final int MOST_NARROWING = 16;

    /** And no more readers than its widest side, or than so many for each partition of the largest source. */
    private static final int MOST_WIDENING = 2;

    /** Rows whose size is certain may have more readers, as long as each gets so many bytes. */
    private static final int LEAST_TASK_BYTES = 64 << 10;

    /** About what a Parquet file needs for a column without rows. */
    private static final int COLUMN_OVERHEAD = 300;

    private final Measurements measurements;
    private final Dialect dialect;
    private final long partitionBytes;
    private final Fields fields = new Fields();
    private final List<Stage> all = new ArrayList<>();
    private final List<StoredTable> results = new ArrayList<>();
    private int inputs;
    private int largestSource = 1;

    public Stages(Dialect dialect, long partitionBytes, Measurements measurements) {
        this.measurements = measurements;
        this.dialect = dialect;
        this.partitionBytes = partitionBytes;
    }

    public Fields fields() {
        return fields;
    }

    public List<Stage> all() {
        return List.copyOf(all);
    }

    /** Takes back all but the first ones. */
    public void keepFirst(int count) {
        all.subList(count, all.size()).clear();
        results.subList(count, results.size()).clear();
        measurements.keepFirst(count);
    }

    int slots() {
        return measurements.slots();
    }

    boolean isAdaptive() {
        return measurements.isAdaptive();
    }

    /** Whether the estimate of a fragment should be checked before one task is given all of it. */
    boolean mayBeTooLarge(Fragment fragment) {
        return isAdaptive() && !fragment.isCertain() && !fitsOneTask(fragment.mostBytes());
    }

    /** The same rows in the same partitions. If their size is in doubt, they are stored, and the plan continues once it is known. */
    public Fragment measured(Fragment fragment) {
        return mayBeTooLarge(fragment)
                ? read(measured(store(fragment)), fragment.fields()).spread(fragment.spread())
                : fragment;
    }

    /** The result of a stage with its real size. Rows that are much wider than expected count as several. */
    public StoredTable measured(StoredTable table) {
        TableFacts facts = table.facts();
        long width = Math.max(
                1,
                facts.statistics().stream()
                        .mapToLong(TableFacts.Statistics::bytes)
                        .sum());
        long rows = sizesOf(table)
                .map(sizes -> {
                    long overhead = (long) COLUMN_OVERHEAD
                            * facts.columns().size()
                            * sizes.writers()
                            * sizes.buckets().size();
                    long byBytes = (sizes.bytes() - overhead) / width;
                    return byBytes > 2 * sizes.rows() ? byBytes : sizes.rows();
                })
                .orElse(facts.rows());
        StoredTable real = new StoredTable(
                table.origin(),
                new TableFacts(
                        facts.label(),
                        facts.columns(),
                        rows,
                        facts.statistics(),
                        facts.isCheapToRead(),
                        facts.guesses()),
                table.determinism(),
                (double) rows);
        results.set(table.origin().index(), real);
        return real;
    }

    /** Empty until the stage has run. */
    Optional<StageSizes> sizesOf(StoredTable table) {
        return measurements.await(all.get(table.origin().index()), all.size());
    }

    /** Whether one task should be given so much. */
    public boolean fitsOneTask(double bytes) {
        return bytes <= (double) partitionBytes;
    }

    /** Among how many tasks the rows of fragments should be exchanged. */
    public int readersFor(List<Fragment> fragments) {
        double bytes = fragments.stream().mapToDouble(Fragment::bytes).sum();
        int wanted = (int) Math.ceil(bytes * 2 / (double) partitionBytes);
        int writers = fragments.stream().mapToInt(Fragment::partitions).max().orElseThrow();
        boolean isCertain = isAdaptive() && fragments.stream().allMatch(Fragment::isCertain);
        int fewest = isCertain ? 1 : 1 + (writers - 1) / MOST_NARROWING;
        int most = Math.max(
                Math.max(writers, largestSource * MOST_WIDENING), isCertain ? (int) (bytes / LEAST_TASK_BYTES) : 1);
        return Math.min(Math.max(fewest, Math.min(wanted, most)), MOST_BUCKETS);
    }

    /** The same, rounded down to 1, 2, 3, 4, 6, 8, 12 and so on if the buckets may later be shared evenly among fewer tasks. */
    int bucketsFor(List<Fragment> fragments) {
        int readers = readersFor(fragments);
        return isAdaptive() ? readers - readers % Math.max(1, Integer.highestOneBit(readers) / 2) : readers;
    }

    /** Some columns of a table, by their numbers, as new fields. */
    public Fragment scan(StoredTable table, List<Integer> columns) {
        if (!table.origin().isStage()) {
            largestSource = Math.max(largestSource, table.origin().partitions());
        }
        List<Field> named =
                columns.stream().map(column -> fields.of(table.facts(), column)).toList();
        return read(table, columns, named, 0);
    }

    public Fragment scan(StoredTable table) {
        return scan(table, first(table.facts().columns().size()));
    }

    /** The same rows in the same partitions, computed once however often they are read. */
    public Fragment cut(Fragment fragment) {
        return read(store(fragment), fragment.fields());
    }

    /** What was stored of a fragment with these fields. */
    Fragment read(StoredTable stored, List<Field> named) {
        return read(stored, first(named.size()), named, 0);
    }

    /** All rows in one task, in their order. */
    public Fragment gather(Fragment fragment) {
        return fragment.partitions() == 1 ? fragment : cut(fragment).rereadBy(1);
    }

    /** Whether the rows that have a field are still in the partitions in which it was computed. */
    boolean hasStayed(Field field, List<Input> read) {
        return read.stream()
                .filter(input ->
                        input.picks().stream().anyMatch(pick -> pick.name().equals(field.name())))
                .allMatch(input -> input.share() == Input.Share.PARTITION
                        && hasStayed(field, all.get(input.origin().index()).inputs()));
    }

    /** Rows with equal keys in one task each; without keys, all in one. */
    public Fragment colocate(Fragment fragment, List<Expression> keys) {
        if (fragment.spread().keepsTogether(keys)) {
            return fragment;
        }
        return keys.isEmpty()
                ? gather(fragment)
                : new Exchanges(this)
                        .colocate(List.of(new Exchanges.Side(fragment, keys)))
                        .getFirst();
    }

    Fragment hash(Fragment fragment, List<Expression> keys, int readers) {
        return readers == 1
                ? gather(fragment)
                : Exchange.write(this, new Exchanges.Side(fragment, keys), readers)
                        .readBy(readers);
    }

    /** Each row in the task whose number an expression gives. */
    public Fragment exchange(Fragment fragment, String reader, int readers) {
        return readBuckets(writeBuckets(fragment, reader, readers), fragment.fields(), readers);
    }

    Fragment readBuckets(StoredTable table, List<Field> named, int buckets) {
        return read(table, first(named.size()), named, buckets);
    }

    StoredTable writeBuckets(Fragment fragment, String reader, int readers) {
        Fragment sent = withAField(fragment);
        Expression bucket = Expression.around(Sql.cast(reader, "SMALLINT"), List.of());
        Fragment numbered = sent.extend(Map.of(fields.fresh("bucket"), bucket));
        return add(sent, numbered.sql(), columnsOf(numbered), readers);
    }

    /** Ends a stage whose tasks keep their rows together. */
    public StoredTable store(Fragment fragment) {
        Fragment kept = withAField(fragment);
        return storedBefore(fragment).orElseGet(() -> add(kept, kept.sql(), columnsOf(kept), 0));
    }

    /** The result of a stage, if a fragment does nothing but read it as it is. */
    private Optional<StoredTable> storedBefore(Fragment fragment) {
        List<Input.Pick> unchanged = picks(first(fragment.fields().size()), fragment.fields());
        return fragment.inputs().stream()
                .filter(input -> input.name().equals(fragment.from())
                        && input.origin().isStage()
                        && input.share() == Input.Share.PARTITION
                        && input.picks().equals(unchanged)
                        && input.origin().columns().size() == unchanged.size())
                .map(input -> results.get(input.origin().index()))
                .filter(table -> table.determinism() == fragment.determinism())
                .findAny();
    }

    private static List<Input.Pick> picks(List<Integer> columns, List<Field> named) {
        return first(named.size()).stream()
                .map(i -> new Input.Pick(columns.get(i), named.get(i).name()))
                .toList();
    }

    /** The same, with the fields as these columns. */
    public StoredTable store(Fragment fragment, List<Column> columns) {
        List<Field> named = fragment.fields();
        List<String> types = types(fragment, Expression.of(named));
        NotDistributable.when(
                !types.equals(columns.stream().map(Column::type).toList()),
                "types that its parts would not keep: " + types);
        String items = Sql.list(
                named.size(),
                i -> named.get(i).sql() + " AS " + Sql.name(columns.get(i).name()));
        return add(fragment, "SELECT " + items + "\nFROM " + fragment.from(), columns, 0);
    }

    public List<String> types(Fragment fragment, List<Expression> expressions) {
        List<String> tables = fragment.inputs().stream()
                .map(input -> input.define(Sql.empty(input.origin().columns())))
                .toList();
        return dialect.types(
                Sql.with(tables, "SELECT " + Sql.list(expressions, Expression::sql) + " FROM " + fragment.from()));
    }

    private List<Column> columnsOf(Fragment fragment) {
        Iterator<String> types =
                types(fragment, Expression.of(fragment.fields())).iterator();
        return fragment.fields().stream()
                .map(field -> new Column(field.name(), types.next()))
                .toList();
    }

    /** Rows that are only counted still need a column to be stored. */
    private Fragment withAField(Fragment fragment) {
        return fragment.fields().isEmpty()
                ? fields.project(fragment, List.of(Expression.around("true", List.of())))
                : fragment;
    }

    private StoredTable add(Fragment fragment, String select, List<Column> columns, int buckets) {
        boolean mayVary = fragment.determinism() == Determinism.NONE;
        Stage.Estimate estimate = new Stage.Estimate((long) fragment.rows(), (long) fragment.bytes());
        all.add(new Stage(select, columns, fragment.inputs(), fragment.partitions(), buckets, mayVary, estimate));
        List<Column> kept = List.copyOf(columns.subList(0, fragment.fields().size()));
        List<TableFacts.Statistics> statistics = fragment.fields().stream()
                .map(field ->
                        new TableFacts.Statistics((long) Math.min(field.distinct(), fragment.rows()), field.bytes()))
                .toList();
        StoredTable result = new StoredTable(
                new Origin(true, all.size() - 1, fragment.partitions(), kept, 0),
                new TableFacts("the result of a query", kept, estimate.rows(), statistics, buckets == 0, List.of()),
                mayVary ? Determinism.SAME_ORDER : fragment.determinism(),
                fragment.guarantees().mostRows());
        results.add(result);
        return result;
    }

    private Fragment read(StoredTable table, List<Integer> columns, List<Field> named, int buckets) {
        int readers = buckets == 0 ? table.origin().partitions() : buckets;
        List<Input.Pick> picks = picks(columns, named);
        Input.Share share = buckets == 0 ? Input.Share.PARTITION : Input.Share.BUCKET;
        Input input = new Input("input" + ++inputs, table.origin(), picks, List.of(), share, 0, readers);
        double rows = (double) Math.max(1, table.facts().rows());
        double reread = table.facts().isCheapToRead()
                ? rows * named.stream().mapToInt(Field::bytes).sum()
                : Fragment.NOT_REREAD;
        List<String> fromPaths = input.pathNames();
        Guarantees guarantees = new Guarantees(
                Math.max(1, table.mostRows()),
                named.stream().filter(field -> fromPaths.contains(field.name())).toList());
        return new Fragment(
                input.name(),
                named,
                List.of(input),
                Partitioning.over(readers),
                rows,
                reread,
                table.determinism(),
                guarantees);
    }

    static List<Integer> first(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
