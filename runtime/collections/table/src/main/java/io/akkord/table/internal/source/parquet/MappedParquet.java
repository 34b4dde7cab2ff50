package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Parquet files that need more than a {@link ParquetPartition} can say: their columns are found by ids or other names, their values
 * need a checked conversion, their pages a decoder, or rows are deleted from them.
 *
 * @param fields the columns of the table, without those from paths
 * @param selection row groups that it rules out are not read
 */
public record MappedParquet(
        List<TableField> fields, Decoding decoding, Selection selection, List<Part> parts, List<Deletes> deletes)
        implements Partition {
    /**
     * The row groups of a file that begin in a range.
     *
     * @param piece a file without a version is one that a table format never changes, and that was not looked at for the plan
     * @param shares the range counts in so many equal shares of the file's rows, or in rows if this is 0
     * @param constants SQL for fields that the file may lack, by their positions
     * @param deletes positions among those of the partition
     * @param recordedPath what delete files call the file
     */
    public record Part(
            Piece piece, long shares, Map<Integer, String> constants, List<Integer> deletes, String recordedPath) {
        static Part ofRows(Piece piece) {
            return new Part(piece, 0, Map.of(), List.of(), "");
        }

        boolean contains(Footer.RowGroup group, long rowsInFile) {
            long start = shares == 0 ? group.firstRow() : Math.multiplyExact(group.firstRow(), shares) / rowsInFile;
            return start >= piece.from() && start < piece.to();
        }
    }

    /** Returns a query for these fields of all rows of a file, as the columns {@code c0}, {@code c1} and so on. */
    public static String read(Workspace workspace, StoredFile file, List<TableField> fields)
            throws SQLException, IOException {
        Part whole = Part.ofRows(new Piece(file, 0, Long.MAX_VALUE, List.of()));
        return new MappedParquet(fields, Decoding.DEFAULT, Selection.ALL, List.of(whole), List.of())
                .open(
                        workspace,
                        fields.stream().map(TableField::column).toList(),
                        IntStream.range(0, fields.size()).boxed().collect(Collectors.toSet()));
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed)
            throws SQLException, IOException {
        return new MappedScan(this, workspace, columns, needed).query();
    }

    @Override
    public Partition keeping(Predicate<List<String>> wanted, List<Column> columns) {
        return with(parts.stream()
                .filter(part -> wanted.test(part.piece.constants(columns)))
                .toList());
    }

    /** Only failures of reading are traced to a file: a column that the query does not use may well fail to convert. */
    @Override
    public Optional<TableException> diagnose(Workspace workspace, List<Column> columns, SQLException failure)
            throws IOException {
        String symptom = symptom(failure);
        Set<Integer> readable = IntStream.range(0, fields.size()).boxed().collect(Collectors.toSet());
        for (Part part : symptom.contains(Conversion.ADVICE) ? List.<Part>of() : parts) {
            try {
                workspace.execute("SELECT max(hash(COLUMNS(*))) FROM ("
                        + with(List.of(part)).open(workspace, columns, readable) + ")");
            } catch (SQLException e) {
                if (symptom(e).equals(symptom)) {
                    return Optional.of(ParquetPartition.unreadable(part.piece.file(), e));
                }
            } catch (TableException ofAnotherColumn) {
                break;
            }
        }
        return Optional.empty();
    }

    private MappedParquet with(List<Part> others) {
        return new MappedParquet(fields, decoding, selection, others, deletes);
    }

    /** The first line of an error, without the name of a temporary copy. */
    private static String symptom(SQLException failure) {
        return String.valueOf(failure.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceAll("[-\\p{XDigit}]{36}\\.parquet", "");
    }
}
