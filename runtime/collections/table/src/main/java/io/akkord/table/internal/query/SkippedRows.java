package io.akkord.table.internal.query;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.file.Piece;
import io.akkord.table.internal.source.text.Reject;
import io.akkord.table.internal.source.text.RejectsPartition;
import io.akkord.table.internal.source.text.SkipSettings;
import io.akkord.table.internal.source.text.SkippingPartition;
import io.akkord.table.internal.source.text.SkippingPartition.Tally;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What is skipped in one source under {@code ignore_errors}. Immutable. */
public final class SkippedRows {
    private static final String REPORT = "skipped ";

    private static final long KEPT_CHARACTERS = 1 << 20;
    private static final List<Column> FILE_COLUMNS = TypeInference.columns(ScannedFile.class, List.of());

    /** A row of {@code reject_scans}, whose columns have the names of the components. */
    public record ScannedFile(long scan_id, long file_id, String file_path) {}

    private final TableSource.Listing listing;
    private final List<RejectsPartition> rejects = new ArrayList<>();
    private final List<ScannedFile> files = new ArrayList<>();
    private final Set<String> fields = new LinkedHashSet<>();
    private final long count;

    /** @param tallies the result of {@link #counting} */
    SkippedRows(long scan, TableSource.Listing listing, List<List<Tally>> tallies) {
        this.listing = listing;
        List<SkippingPartition> partitions = partitionsOf(listing);
        long rejected = 0;
        long rowsBefore = 0;
        for (int i = 0; i < partitions.size(); i++) {
            SkippingPartition partition = partitions.get(i);
            Iterator<Piece> pieces = partition.text().pieces().iterator();
            List<RejectsPartition.Range> ranges = new ArrayList<>();
            for (Tally tally : tallies.get(i)) {
                Piece piece = pieces.next();
                if (piece.from() == 0) {
                    files.add(new ScannedFile(scan, files.size(), FileSet.shown(piece.file())));
                    rowsBefore = 0;
                }
                long listed = Math.min(tally.rejected(), partition.settings().limit() - rejected);
                if (listed > 0) {
                    ranges.add(new RejectsPartition.Range(piece, files.size() - 1L, rowsBefore, listed, tally.first()));
                }
                tally.field().ifPresent(fields::add);
                rowsBefore += tally.rows();
                rejected += tally.rejected();
            }
            if (!ranges.isEmpty()) {
                rejects.add(
                        new RejectsPartition(scan, partition, listing.facts().columns(), List.copyOf(ranges)));
            }
        }
        this.count = rejected;
    }

    /** Returns none unless the source skips bad rows. */
    static List<SkippingPartition> partitionsOf(TableSource.Listing listing) {
        return listing.partitions().stream()
                .filter(SkippingPartition.class::isInstance)
                .map(SkippingPartition.class::cast)
                .toList();
    }

    static Task<List<List<Tally>>> counting(TableSource.Listing listing) {
        long share = KEPT_CHARACTERS
                / Math.max(
                        1,
                        partitionsOf(listing).stream()
                                .filter(partition -> !partition.text().pieces().isEmpty())
                                .count());
        return Task.gather(partitionsOf(listing).stream()
                .map(partition -> Task.call(
                        SkippingPartition::countRejects,
                        partition,
                        listing.facts().columns(),
                        share))
                .toList());
    }

    /** The table {@code reject_errors} of some sources. */
    public static Relation errorsOf(List<SkippedRows> scans) {
        List<RejectsPartition> partitions =
                scans.stream().flatMap(scan -> scan.rejects.stream()).toList();
        return table(
                RejectsPartition.COLUMNS,
                scans.stream().mapToLong(scan -> scan.count).sum(),
                partitions.isEmpty() ? GivenRows.of(List.of(), RejectsPartition.COLUMNS, KEPT_CHARACTERS) : partitions);
    }

    /** The table {@code reject_scans} of some sources. */
    static Relation filesOf(List<SkippedRows> scans) {
        List<ScannedFile> files =
                scans.stream().flatMap(scan -> scan.files.stream()).toList();
        return table(FILE_COLUMNS, files.size(), GivenRows.of(files, FILE_COLUMNS, KEPT_CHARACTERS));
    }

    private static Relation table(List<Column> columns, long rows, List<? extends Partition> partitions) {
        return new Relation.Computed(
                new TableFacts("rejects", columns, rows, List.of(), false, List.of()),
                partitions.stream().map(Task::<Partition>literal).toList());
    }

    /** A listing has the versions of its files and all options, so an equal one skips the same rows. */
    boolean isOf(TableSource.Listing other) {
        return listing.equals(other);
    }

    SkipSettings settings() {
        return partitionsOf(listing).getFirst().settings();
    }

    /** Lines for the user; none if nothing is skipped. */
    public List<String> reports() {
        List<String> lines = new ArrayList<>();
        if (count > 0) {
            RejectsPartition.Range range = rejects.getFirst().ranges().getFirst();
            Reject first = range.kept().getFirst();
            lines.add(REPORT
                    + "%s of %s, listed in the table %s; the first is %s, row %s: %s"
                            .formatted(
                                    Stage.count(count, "bad row"),
                                    listing.facts().label(),
                                    settings().errorsTable(),
                                    range.piece().file().name(),
                                    range.rowsBefore() + first.row(),
                                    first.message()));
        }
        if (!fields.isEmpty()) {
            lines.add(REPORT
                    + "fields of %s that no sampled row has, such as %s; sample_size = -1 reads them"
                            .formatted(listing.facts().label(), ColumnNames.shown(List.copyOf(fields))));
        }
        return lines;
    }
}
