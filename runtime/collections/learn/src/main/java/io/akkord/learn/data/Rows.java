package io.akkord.learn.data;

import io.akkord.learn.data.internal.RowRefusals;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoublePredicate;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds the features of a batch of rows in memory, in the order that a {@link Layout} describes. Custom steps, learners
 * and models receive sparse rows only if they opt in. Arrays are shared rather than copied, so do not modify them.
 *
 * <pre>{@code
 * Rows numeric = Rows.of(new double[] {5.1, 3.5}, new double[] {6.2, Double.NaN});
 * Rows mixed = new Rows(2, 1, new double[] {50, 120}, List.of(List.of("Ulm", "Berlin")));
 * }</pre>
 *
 * @param count the number of rows
 * @param width the number of numeric features per row
 * @param numbers the numeric values in row-major order, with NaN for missing values
 * @param texts one list per string feature, with empty strings for missing values
 * @param sparseIndex the positions of the stored values if the rows are sparse, or empty for dense rows
 */
public record Rows(
        int count, int width, double[] numbers, List<List<String>> texts, Optional<SparseIndex> sparseIndex) {

    /** Sparse rows are made dense in slices of so many numbers. */
    private static final int DENSE_SLICE = 1 << 20;

    /** Creates dense rows from numeric values in row-major order and one list per string feature. */
    public Rows(int count, int width, double[] numbers, List<List<String>> texts) {
        this(count, width, numbers, texts, Optional.empty());
    }

    /** Creates rows, rejecting values that do not match the row count, width or sparse index. */
    public Rows {
        texts = texts.stream().map(List::copyOf).toList();
        if (sparseIndex.isPresent()) {
            sparseIndex.get().requireValid(count, width, numbers.length);
        } else if (count < 0 || width < 0 || numbers.length != (long) count * width) {
            throw new LearnException(numbers.length + " numbers are not " + count + " rows of " + width + " each");
        }
        for (List<String> column : texts) {
            if (column.size() != count) {
                throw new LearnException("a column has " + column.size() + " strings for " + count + " rows");
            }
        }
    }

    /** Creates dense rows from numeric values in row-major order, without copying the array. */
    public static Rows of(int count, int width, double[] numbers) {
        return new Rows(count, width, numbers, List.of());
    }

    /** Creates dense rows by copying one array per row. All arrays must have the same length. */
    public static Rows of(double[]... rows) {
        int width = rows.length == 0 ? 0 : rows[0].length;
        double[] numbers = allocate(rows.length, width);
        for (int row = 0; row < rows.length; row++) {
            if (rows[row].length != width) {
                throw new LearnException("row " + (row + 1) + " has " + rows[row].length + " numbers, the first has "
                        + width + "; give as many in each, with NaN for what is missing");
            }
            System.arraycopy(rows[row], 0, numbers, row * width, width);
        }
        return of(rows.length, width, numbers);
    }

    /**
     * Allocates an array for the values of {@code count} dense rows.
     *
     * @throws LearnException if the array would exceed 2 GiB
     */
    public static double[] allocate(long count, int width) {
        if (count * width > Integer.MAX_VALUE / Double.BYTES) {
            throw new LearnException(count + " rows of " + width
                    + " numbers are more than the 2 GiB that one task can hold; give smaller"
                    + " partitions, or fewer features");
        }
        return new double[(int) count * width];
    }

    /** Returns whether the rows use the sparse representation. */
    public boolean isSparse() {
        return sparseIndex.isPresent();
    }

    /** Returns all numeric values in row-major order. For sparse rows, each call creates a dense copy. */
    @Override
    public double[] numbers() {
        if (!isSparse()) {
            return numbers;
        }
        double[] all = allocate(count, width);
        for (int row = 0; row < count; row++) {
            scatter(row, all, row * width);
        }
        return all;
    }

    /** Returns the stored values without copying them. Use {@link #start} and {@link #column} to locate each value. */
    public double[] values() {
        return numbers;
    }

    /** Returns the position of a row's first value in {@link #values()}. A row ends where the next row starts. */
    public int start(int row) {
        return isSparse() ? sparseIndex.get().starts()[row] : row * width;
    }

    /** Returns the column index of the value at a position in {@link #values()}. */
    public int column(int position) {
        return isSparse() ? sparseIndex.get().columns()[position] : position % width;
    }

    /** Returns these rows in dense form, copying them only if they are sparse. */
    public Rows dense() {
        return isSparse() ? new Rows(count, width, numbers(), texts) : this;
    }

    /** Returns these rows as a stream of dense batches. Sparse rows are converted lazily in slices of 8 MiB. */
    Stream<Rows> denseSlices() {
        return isSparse()
                ? slices(Math.max(1, DENSE_SLICE / Math.max(1, width))).map(Rows::dense)
                : Stream.of(this);
    }

    private void scatter(int row, double[] target, int offset) {
        for (int at = start(row), end = start(row + 1); at < end; at++) {
            target[offset + column(at)] = numbers[at];
        }
    }

    /** Returns the numeric value at a zero-based row and column. */
    public double at(int row, int column) {
        Objects.checkIndex(column, width);
        if (!isSparse()) {
            return numbers[row * width + column];
        }
        int at = Arrays.binarySearch(sparseIndex.get().columns(), start(row), start(row + 1), column);
        return at < 0 ? 0 : numbers[at];
    }

    /** Returns a dense copy of the numeric values of one row. */
    public double[] row(int row) {
        Objects.checkIndex(row, count);
        if (!isSparse()) {
            return Arrays.copyOfRange(numbers, row * width, (row + 1) * width);
        }
        double[] all = new double[width];
        scatter(row, all, 0);
        return all;
    }

    /**
     * Returns the squared Euclidean distance between a row of this batch and a row of another batch of the same width.
     *
     * @throws LearnException if the result overflows
     */
    public double squaredDistance(int row, Rows others, int other) {
        double sum = 0;
        if (isSparse() || others.isSparse()) {
            sum = sparseDistance(row, others, other);
        } else {
            for (int column = 0; column < width; column++) {
                double distance = numbers[row * width + column] - others.numbers[other * width + column];
                sum += distance * distance;
            }
        }
        if (sum == Double.POSITIVE_INFINITY) {
            throw new LearnException("two rows are too far apart to be compared; give numbers below 1e150");
        }
        return sum;
    }

    private double sparseDistance(int row, Rows others, int other) {
        double sum = 0;
        int ownEnd = start(row + 1);
        int otherEnd = others.start(other + 1);
        for (int own = start(row), theirs = others.start(other); own < ownEnd || theirs < otherEnd; ) {
            int order = (own < ownEnd ? column(own) : width) - (theirs < otherEnd ? others.column(theirs) : width);
            double distance = (order <= 0 ? numbers[own++] : 0) - (order >= 0 ? others.numbers[theirs++] : 0);
            sum += distance * distance;
        }
        return sum;
    }

    /** Returns the rows at the given indices, in the order of the indices. */
    public Rows pick(int[] rows) {
        List<List<String>> words = texts.stream()
                .map(column -> IntStream.of(rows).mapToObj(column::get).toList())
                .toList();
        if (isSparse()) {
            SparseRowsBuilder sparse = new SparseRowsBuilder(
                    rows.length,
                    width,
                    IntStream.of(rows)
                            .mapToLong(row -> start(row + 1) - start(row))
                            .sum());
            IntStream.of(rows).forEach(row -> sparse.addRow(this, row));
            return sparse.build(words);
        }
        double[] picked = allocate(rows.length, width);
        for (int i = 0; i < rows.length; i++) {
            System.arraycopy(numbers, rows[i] * width, picked, i * width, width);
        }
        return new Rows(rows.length, width, picked, words);
    }

    /** Returns a lazy stream of consecutive batches with at most {@code most} rows each. */
    public Stream<Rows> slices(int most) {
        return count <= most
                ? Stream.of(this)
                : IntStream.iterate(0, first -> first < count, first -> first + most)
                        .mapToObj(first -> pick(IntStream.range(first, Math.min(count, first + most))
                                .toArray()));
    }

    /** Concatenates a nonempty list of batches. The result is sparse if any batch is sparse. */
    public static Rows joined(List<Rows> pieces) {
        Rows first = pieces.getFirst();
        long count = pieces.stream().mapToLong(Rows::count).sum();

        List<List<String>> words = IntStream.range(0, first.texts.size())
                .mapToObj(column -> pieces.stream()
                        .flatMap(piece -> piece.texts.get(column).stream())
                        .toList())
                .toList();
        if (pieces.stream().anyMatch(Rows::isSparse)) {
            SparseRowsBuilder sparse = new SparseRowsBuilder(
                    Math.toIntExact(count),
                    first.width,
                    pieces.stream().mapToLong(piece -> piece.numbers.length).sum());
            pieces.forEach(piece -> IntStream.range(0, piece.count).forEach(row -> sparse.addRow(piece, row)));
            return sparse.build(words);
        }
        double[] all = allocate(count, first.width);
        int at = 0;
        for (Rows piece : pieces) {
            System.arraycopy(piece.numbers, 0, all, at, piece.numbers.length);
            at += piece.numbers.length;
        }
        return new Rows(Math.toIntExact(count), first.width, all, words);
    }

    /**
     * Checks that these rows are valid input for a layout.
     *
     * @throws LearnException if the number of features differs or a value is infinite
     */
    public void requireFit(Layout layout) {
        if (texts.size() != layout.texts().size() || (count > 0 && width != layout.width())) {
            throw new LearnException("the rows have " + width + " numbers and " + texts.size() + " strings; give "
                    + layout.width() + " numbers and " + layout.texts().size() + " strings");
        }
        first(Double::isInfinite).ifPresent(at -> {
            throw RowRefusals.of(
                    "\"" + layout.name(column(at)) + "\" is " + numbers[at] + " in a row; give finite numbers");
        });
    }

    /** Throws a {@link LearnException} if any numeric value is missing. */
    public void requireComplete(Layout layout) {
        requireComplete(layout, column -> true);
    }

    /** Throws a {@link LearnException} if a value is missing in a column whose index satisfies the predicate. */
    public void requireComplete(Layout layout, IntPredicate isNeeded) {
        for (int at = 0; at < numbers.length; at++) {
            if (Double.isNaN(numbers[at]) && isNeeded.test(column(at))) {
                throw RowRefusals.of("\"" + layout.name(column(at))
                        + "\" is missing in a row, and this model does not support missing values; fit it"
                        + " after Prepare.impute()");
            }
        }
    }

    /** Where among the numbers the first of a kind stands. */
    OptionalInt first(DoublePredicate kind) {
        for (int at = 0; at < numbers.length; at++) {
            if (kind.test(numbers[at])) {
                return OptionalInt.of(at);
            }
        }
        return OptionalInt.empty();
    }
}
