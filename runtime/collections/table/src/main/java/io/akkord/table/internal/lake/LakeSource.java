package io.akkord.table.internal.lake;

import io.akkord.api.Task;
import io.akkord.storage.Storage;
import io.akkord.table.format.Option;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.PrunableSource;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A table of Delta Lake or Iceberg. The plan of a query names the files of one version, so a resumed query keeps that version. */
public record LakeSource(String format, String location, List<Option> options)
        implements LakeTableSource, PrunableSource.Deferred {
    public static final String DELTA = "delta";
    public static final String ICEBERG = "iceberg";

    /** Which version is asked for; the current one if all are empty. */
    public record Choice(
            Optional<String> version,
            Optional<Instant> time,
            Optional<Long> snapshot,
            Optional<String> ref,
            boolean mayBeMoved) {}

    public static LakeSource of(String format, List<String> urls, List<Option> options) {
        if (urls.size() != 1) {
            throw new TableException(format + "_scan reads one table; combine several with UNION ALL BY NAME");
        }
        LakeSource source =
                new LakeSource(format, Storage.absolute(urls.getFirst()).replaceFirst("(?<=.)/+$", ""), options);
        Choice choice = source.choice();
        if (Stream.of(choice.version.filter(any -> format.equals(DELTA)), choice.time, choice.snapshot, choice.ref)
                        .filter(Optional::isPresent)
                        .count()
                > 1) {
            throw new TableException("Choose the version of " + source.location + " with one option only");
        }
        return source;
    }

    public Choice choice() {
        return GivenOptions.read(
                options,
                given -> format.equals(DELTA)
                        ? new Choice(
                                given.text("version", "\\d{1,18}", "the number of a version"),
                                time(given, "timestamp"),
                                Optional.empty(),
                                Optional.empty(),
                                false)
                        : ofIceberg(given));
    }

    private static Choice ofIceberg(GivenOptions given) {
        // The name of the metadata file tells its codec.
        given.text("metadata_compression_codec");
        given.refuse("version_name_format", "specify the metadata file itself instead of the directory");
        return new Choice(
                given.text("version").filter(version -> !version.equals("?")),
                time(given, "timestamp").or(() -> time(given, "snapshot_from_timestamp")),
                given.text("snapshot_from_id", "-?\\d{1,19}", "the id of a snapshot")
                        .map(id -> new BigInteger(id).longValue()),
                given.text("ref"),
                given.flag("allow_moved_paths").orElse(true));
    }

    private static Optional<Instant> time(GivenOptions given, String name) {
        return given.text(name)
                .map(text -> Value.parse("TIMESTAMPTZ_NS", text)
                        .orElseThrow(() -> GivenOptions.wrong(name, text, "a time such as 2026-01-31 18:00:00+01:00"))
                        .asInstant());
    }

    @Override
    public Task<Listing> list(long partitionBytes) {
        return Task.literal(listing());
    }

    @Override
    public PrunableSource source(Workspace workspace, long partitionBytes) throws IOException {
        return new LakeListing(
                location, LakeFormat.named(format).open(this, Storage.guarded(), workspace), workspace, partitionBytes);
    }
}
