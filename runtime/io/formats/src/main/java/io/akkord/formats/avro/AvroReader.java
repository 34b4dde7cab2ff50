package io.akkord.formats.avro;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** The records of the blocks that begin in a range of an Avro file. Errors name the file, the block and the record in it. */
public final class AvroReader implements Closeable {

    /** Decodes exactly one record. */
    public interface RecordReader {
        void read(AvroInput input) throws IOException;
    }

    private final StoredFile file;
    private final AvroBlocks blocks;
    private final Schema schema;
    private AvroInput input = new AvroInput(new byte[0]);
    private long blockStart;
    private long records;
    private long taken;

    public AvroReader(Storage storage, StoredFile file, long from, long to, int maxBlockBytes) throws IOException {
        this.file = file;
        this.blocks = new AvroBlocks(file, from, to, maxBlockBytes);
        try {
            this.schema = parse(blocks.open(storage));
        } catch (IOException | RuntimeException e) {
            try (blocks) {
                throw fault("header", e);
            }
        }
    }

    private static Schema parse(String text) throws IOException {
        try {
            return new Schema.Parser(NameValidator.NO_VALIDATION)
                    .setValidateDefaults(false)
                    .parse(text);
        } catch (NullPointerException e) {
            // That is how Avro's parser reports these two faults.
            throw new IOException("its schema is incomplete, or uses a type that it does not define", e);
        } catch (StackOverflowError e) {
            throw new IOException("the types of its schema are nested too deeply", e);
        }
    }

    public Schema schema() {
        return schema;
    }

    /** Goes to the next record, which must then be read, and returns false if there is none. */
    public boolean next() throws IOException {
        try {
            while (taken == records) {
                input.requireEnd();
                if (!blocks.hasNext()) {
                    return false;
                }
                blockStart = blocks.position();
                taken = 0;
                AvroBlocks.Block block = blocks.next();
                records = block.records();
                input = new AvroInput(block.bytes());
                input.requireRoomFor(records);
            }
        } catch (IOException | RuntimeException e) {
            throw faultInBlock(e);
        }
        taken++;
        input.beginRecord();
        return true;
    }

    public void read(RecordReader reader) throws IOException {
        try {
            reader.read(input);
        } catch (IOException | RuntimeException e) {
            throw faultInBlock(e);
        }
    }

    /** Reads the record by the rules of JSON. */
    public <T> T read(Class<T> type) throws IOException {
        try {
            return JsonText.read(type, AvroTokens.of(input, schema));
        } catch (IOException | RuntimeException e) {
            throw faultInBlock(e);
        }
    }

    /** Estimates the number of records in the whole file from the present block. */
    public long estimatedRecords() {
        return Math.round((double) records * (file.size() - blockStart) / (blocks.position() - blockStart));
    }

    private IOException faultInBlock(Exception cause) {
        return fault("block at byte " + blockStart + (taken == 0 ? "" : ", record " + taken), cause);
    }

    private IOException fault(String where, Exception cause) {
        String place = Location.of(file.url()) + ", " + where + ": ";
        if (cause instanceof JsonProcessingException unfit) {
            return new IOException(place + JsonText.describe(unfit));
        }
        return new IOException(
                place + (cause instanceof EOFException ? "it is truncated or damaged" : cause.getMessage()), cause);
    }

    @Override
    public void close() throws IOException {
        blocks.close();
    }
}
