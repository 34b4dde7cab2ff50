package io.akkord.learn.data;

import io.akkord.api.internal.Added;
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
 * The features of some rows, as a {@link Layout} describes them. The array is shared, not copied: leave it alone.
 *
 * @param numbers row after row; NaN where a value is missing
 * @param texts column after column; empty strings where a value is missing
 * @param sparseIndex is present if the rows are sparse, so that only the numbers that it lists are given. Your own steps, learners
 *     and models get sparse rows only if they ask for them.
 */
public record Rows(
        int count, int width, double[] numbers, List<List<String>> texts, @Added Optional<SparseIndex> sparseIndex) {

    /** Sparse rows are made dense in slices of so many numbers. */
    private static final int DENSE_SLICE = 1 << 20;

    /** Makes dense rows. */
    public Rows(int count, int width, double[] numbers, List<List<String>> texts) {
        this(count, width, numbers, texts, Optional.empty());
    }

    public Rows {
        texts = texts.stream().map(List::copyOf).toList();
        if (sparseIndex.isPresent()) {
            sparseIndex.get().requireValid(count, width, numbers.length);
        } else if (count < 0 || width < 0 || numbers.length != (long) count * width) {
            throw new LearnException(numbers.length + " numbers are not " + count + " rows of " + width + " each");
        }
        for (List<String> column : texts) {
            if (column.size() != count) {
                throw new LearnException("a column has " + column.size() + " texts for " + count + " rows");
            }
        }
    }

    /** Numbers only, row after row. */
    public static Rows of(int count, int width, double[] numbers) {
        return new Rows(count, width, numbers, List.of());
    }

    /** Numbers only, an array for each row. */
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

    /** Room for the numbers of so many rows. */
    public static double[] allocate(long count, int width) {
        if (count * width > Integer.MAX_VALUE / Double.BYTES) {
            throw new LearnException(
                    count + " rows of " + width
                            + " numbers are more than the 2 GiB that one task takes; give smaller partitions, or fewer features");
        }
        return new double[(int) count * width];
    }

    public boolean isSparse() {
        return sparseIndex.isPresent();
    }

    /** Returns all numbers, row after row. For sparse rows, each call makes a dense copy. */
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

    /** Returns the stored numbers, without copying them. {@link #start} and {@link #column} say where they belong. */
    public double[] values() {
        return numbers;
    }

    /** Returns the position of a row's first number among the {@link #values()}. The row ends where the next one starts. */
    public int start(int row) {
        return isSparse() ? sparseIndex.get().starts()[row] : row * width;
    }

    /** Returns the column of the number at a position among the {@link #values()}. */
    public int column(int position) {
        return isSparse() ? sparseIndex.get().columns()[position] : position % width;
    }

    /** Returns the same rows with all their zeros stored. */
    public Rows dense() {
        return isSparse() ? new Rows(count, width, numbers(), texts) : this;
    }

    /** Returns the rows as dense ones; sparse rows come in slices of 8 MiB, each made when it is asked for. */
    public Stream<Rows> denseSlices() {
        return isSparse()
                ? slices(Math.max(1, DENSE_SLICE / Math.max(1, width))).map(Rows::dense)
                : Stream.of(this);
    }

    private void scatter(int row, double[] target, int offset) {
        for (int at = start(row), end = start(row + 1); at < end; at++) {
            target[offset + column(at)] = numbers[at];
        }
    }

    public double at(int row, int column) {
        Objects.checkIndex(column, width);
        if (!isSparse()) {
            return numbers[row * width + column];
        }
        int at = Arrays.binarySearch(sparseIndex.get().columns(), start(row), start(row + 1), column);
        return at < 0 ? 0 : numbers[at];
    }

    /** A copy of the numbers of one row. */
    public double[] row(int row) {
        Objects.checkIndex(row, count);
        if (!isSparse()) {
            return Arrays.copyOfRange(numbers, row * width, (row + 1) * width);
        }
        double[] all = new double[width];
        scatter(row, all, 0);
        return all;
    }

    /** The square of the Euclidean distance from one of its rows to one of others of the same width. */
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

    /** These rows, in this order. */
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

    /** In their order, in pieces of at most so many rows, each made when it is asked for. */
    public Stream<Rows> slices(int most) {
        return count <= most
                ? Stream.of(this)
                : IntStream.iterate(0, first -> first < count, first -> first + most)
                        .mapToObj(first -> pick(IntStream.range(first, Math.min(count, first + most))
                                .toArray()));
    }

    /** One after the other; there must be at least one. */
    public static Rows joined(List<Rows> pieces) {
        Rows first = pieces.get(0);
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

    /** Refuses rows with more or fewer features than the layout has, and infinite numbers. */
    public void requireFit(Layout layout) {
        if (texts.size() != layout.texts().size() || (count > 0 && width != layout.width())) {
            throw new LearnException("the rows have " + width + " numbers and " + texts.size() + " texts; give "
                    + layout.width() + " numbers and " + layout.texts().size() + " texts");
        }
        first(Double::isInfinite).ifPresent(at -> {
            throw new LearnException(
                    "\"" + layout.name(column(at)) + "\" is " + numbers[at] + " in a row; give finite numbers");
        });
    }

    /** Refuses missing numbers, for models that cannot do without. */
    public void requireComplete(Layout layout) {
        requireComplete(layout, column -> true);
    }

    /** Refuses missing numbers in the columns that a model needs. */
    public void requireComplete(Layout layout, IntPredicate isNeeded) {
        for (int at = 0; at < numbers.length; at++) {
            if (Double.isNaN(numbers[at]) && isNeeded.test(column(at))) {
                throw new LearnException("\"" + layout.name(column(at))
                        + "\" is missing in a row, and this model cannot do without it; fit it after Prepare.impute()");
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
