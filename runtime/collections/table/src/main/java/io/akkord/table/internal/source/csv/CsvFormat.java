package io.akkord.table.internal.source.csv;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.cell.CellFormat;
import io.akkord.table.internal.source.staging.Encoding;
import io.akkord.table.internal.source.text.RowFormat;
import io.akkord.table.internal.source.text.RowOutput;
import io.akkord.table.internal.source.text.TextFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Describes the files of a table. Each may have titles, an encoding and an order of columns of its own.
 *
 * @param model the file whose columns all must have; empty if they may lack some
 */
public record CsvFormat(CsvSettings settings, List<CellFormat> formats, Optional<StoredFile> model)
        implements RowFormat {
    @Override
    public List<Encoding> encodings() {
        return formats.stream().map(format -> format.type().encoding()).toList();
    }

    @Override
    public boolean canCut(TextFile file) {
        return settings.dialect().escape() == Dialect.NONE
                && settings.skipFooter().orElse(0) == 0;
    }

    @Override
    public long rowStart(TextFile file, long offset) throws IOException {
        return new CsvReader(this, CsvExtras.NONE, List.of()).rowStart(file, offset);
    }

    @Override
    public long read(TextFile file, long from, long to, RowOutput out) throws IOException {
        return new CsvReader(this, CsvExtras.NONE, out.names()).read(file, from, to, out);
    }
}
