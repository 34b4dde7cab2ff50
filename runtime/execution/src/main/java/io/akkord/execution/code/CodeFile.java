package io.akkord.execution.code;

import io.akkord.core.protocol.CodePart;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A jar of a program, or the list of its jars, named by its content.
 *
 * @param hash SHA-256 in lower-case hexadecimal
 * @param origin where it comes from, for people
 */
public record CodeFile(String hash, long size, String origin, Content content) {

    /** Gives the bytes, as often as it is asked. */
    public interface Content {
        InputStream open() throws IOException;
    }

    /** One of the parts in which it is sent. */
    public CodePart part(long upload, int index) throws IOException {
        long from = (long) index * CodeStore.PART_BYTES;
        byte[] bytes = new byte[(int) Math.min(CodeStore.PART_BYTES, size - from)];
        try (DataInputStream in = new DataInputStream(content.open())) {
            in.skipNBytes(from);
            in.readFully(bytes);
        } catch (EOFException | NoSuchFileException e) {
            throw new IOException(origin + " has changed since the program started; start the program again", e);
        }
        return new CodePart(hash, upload, index, from + bytes.length == size, bytes);
    }

    static CodeFile of(Path file) throws IOException {
        return of(Files.size(file), file.toString(), () -> Files.newInputStream(file));
    }

    static CodeFile of(byte[] bytes, String origin) throws IOException {
        return of(bytes.length, origin, () -> new ByteArrayInputStream(bytes));
    }

    static CodeFile of(long size, String origin, Content content) throws IOException {
        try (InputStream bytes = content.open()) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new DigestInputStream(bytes, digest).transferTo(OutputStream.nullOutputStream());
            return new CodeFile(HexFormat.of().formatHex(digest.digest()), size, origin, content);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
