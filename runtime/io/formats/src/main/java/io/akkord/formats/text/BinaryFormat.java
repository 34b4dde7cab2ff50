package io.akkord.formats.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats that are handed to readers of text by mistake. They are known by their first bytes. */
public enum BinaryFormat {
    PARQUET("PAR[1E][\\x00-\\x08\\x15]", "a Parquet file; read it as a table, with read_parquet"),
    AVRO("Obj\\x01", "an Avro file; read it with read_avro or Bags.avro"),
    WORKBOOK(
            "PK\\x03\\x04.{26}(\\[Content_Types]\\.xml|_rels/|docProps/|xl/)",
            "an Excel workbook or another Office document; read a workbook as a table, with read_xlsx"),
    OPEN_DOCUMENT(
            "PK\\x03\\x04.{26}mimetype",
            "an OpenDocument file such as .ods, which is not supported; save it as .xlsx or CSV"),
    ENCRYPTED_WORKBOOK(
            "\\xd0\\xcf\\x11\\xe0.*?E.n.c.r.y.p.t.(e.d.P|i.o.n.I)",
            "an encrypted workbook; save a copy without a password"),
    OLD_WORKBOOK(
            "\\xd0\\xcf\\x11\\xe0\\xa1\\xb1",
            "a workbook in the old format .xls, or an encrypted one; save it as .xlsx without a password"),
    ARROW(
            "ARROW1\\x00|FEA1\\x00|\\xff{4}..\\x00\\x00",
            "an Arrow or Feather file, which is not supported; write it as Parquet"),
    ORC("ORC.{0,64}[\\x00-\\x08]", "an ORC file, which is not supported; write it as Parquet"),
    SQLITE("SQLite format 3\\x00", "an SQLite database; read it with Tables.jdbc"),
    PDF("%PDF-\\d\\.\\d", "a PDF document; export its data as CSV"),
    TAR(".{257}ustar(  )?\\x00", "a tar archive; unpack it, and read the files in it");

    private static final int SIGNATURE_BYTES = 4096;

    private final Pattern signature;
    private final String description;

    BinaryFormat(String signature, String description) {
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
        this.description = description;
    }

    public static Optional<BinaryFormat> of(byte[] head) {
        String bytes = new String(head, 0, Math.min(head.length, SIGNATURE_BYTES), ISO_8859_1);
        return Arrays.stream(values())
                .filter(format -> format.signature.matcher(bytes).lookingAt())
                .findFirst();
    }

    /** Looks at the bytes as they are stored, without decompressing them. */
    public static Optional<BinaryFormat> of(Storage storage, StoredFile file) throws IOException {
        return of(storage.read(file, 0, SIGNATURE_BYTES));
    }

    /** The compression of a file with these first bytes. A workbook is a zip archive too, but it is not compressed text. */
    public static Compression compression(byte[] head, String name) {
        Compression compression = Compression.of(head, name);
        return compression == Compression.ZIP && of(head).isPresent() ? Compression.NONE : compression;
    }

    /** Says what such a file is and what to do with it, in words that follow "is". */
    public String description() {
        return description;
    }
}
