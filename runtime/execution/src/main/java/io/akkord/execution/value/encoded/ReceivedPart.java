package io.akkord.execution.value.encoded;

import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.PartsForm;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A part that came from elsewhere. It stays encoded, which takes less heap, unless it has large blobs: these go straight to files. */
public sealed interface ReceivedPart {
    /** In bytes, as it came. */
    int size();

    record Bytes(byte[] encoded) implements ReceivedPart {
        @Override
        public int size() {
            return encoded.length;
        }
    }

    record Decoded(@Nullable Object value, int size) implements ReceivedPart {}

    /** Takes so many bytes, at least one. What cannot be decoded here fails its reader, with the reason. */
    static ReceivedPart read(InputStream stream, int size, ValueCodec codec) throws IOException {
        DataInputStream in = new DataInputStream(stream);
        byte tag = in.readByte();
        if (tag == PartsForm.WITH_BLOBS) {
            try {
                return new Decoded(codec.decode(in, size - 1L), size);
            } catch (UndecodableException | NotAllowedException e) {
                return new Bytes(PartsForm.undecodable(String.valueOf(e.getMessage())));
            }
        }
        byte[] bytes = new byte[size];
        bytes[0] = tag;
        in.readFully(bytes, 1, size - 1);
        return new Bytes(bytes);
    }
}
