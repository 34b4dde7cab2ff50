package io.akkord.execution.checkpoint;

import io.akkord.core.graph.ProgramCode;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the code that programs have sent to a checkpoint store. Each file is named by its SHA-256. The hash of a program names a
 * file that lists the hashes of its jars. Each file is checked only once. One thread.
 */
public final class CodeFiles {

    private static final String FOLDER = ProgramCode.FOLDER + "/";
    private static final Pattern PATH = Pattern.compile(Pattern.quote(FOLDER) + "[0-9a-f]{64}");

    /** The bytes of a file do not have the hash in its name. */
    public static final class WrongHashException extends IOException {
        private static final long serialVersionUID = 1L;

        WrongHashException(String path) {
            super(path + " is damaged");
        }
    }

    private final SupportFiles files;
    private final Map<String, Optional<String>> problems = new HashMap<>();
    private final Map<String, List<String>> programs = new HashMap<>();

    public CodeFiles(StoreLocation checkpoints) {
        this.files = new SupportFiles(checkpoints);
    }

    /** The path of a file relative to the checkpoint store. */
    public static String pathOf(String hash) {
        return FOLDER + hash;
    }

    static boolean isPath(String path) {
        return PATH.matcher(path).matches();
    }

    /** The part of a file that begins at an offset; empty if the file is missing. */
    public Optional<byte[]> read(String hash, long offset) throws IOException {
        return isPath(pathOf(hash)) ? files.part(pathOf(hash), offset) : Optional.empty();
    }

    /** The hashes of a program's files, with its list last. If the list is not intact, it is the only one. */
    public List<String> of(String program) {
        return programs.computeIfAbsent(
                program, list -> problemOfFile(list).isPresent() ? List.of(list) : listed(list));
    }

    private List<String> listed(String list) {
        try (InputStream in = files.open(pathOf(list))) {
            return Stream.concat(new String(in.readAllBytes(), StandardCharsets.UTF_8).lines(), Stream.of(list))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Why a worker could not load the program; empty if all its files are intact. */
    public Optional<String> problem(String program) {
        return of(program).stream()
                .flatMap(hash -> problemOfFile(hash).stream())
                .findFirst();
    }

    private Optional<String> problemOfFile(String hash) {
        return problems.computeIfAbsent(pathOf(hash), path -> {
            try {
                checked(path, out -> files.copy(path, out)).writeTo(OutputStream.nullOutputStream());
                return Optional.empty();
            } catch (NoSuchFileException e) {
                return Optional.of(path + " is missing");
            } catch (WrongHashException e) {
                return Optional.of(path + " is damaged");
            } catch (IOException e) {
                return Optional.of(path + " cannot be read: " + e);
            }
        });
    }

    /** The same content, which throws at its end unless it has the hash in the path. */
    static Storage.Content checked(String path, Storage.Content content) {
        return out -> {
            try {
                MessageDigest digest = MessageDigest.getInstance("SHA-256");
                content.writeTo(new DigestOutputStream(out, digest));
                if (!pathOf(HexFormat.of().formatHex(digest.digest())).equals(path)) {
                    throw new WrongHashException(path);
                }
            } catch (NoSuchAlgorithmException e) {
                throw new AssertionError("every JDK has SHA-256", e);
            }
        };
    }
}
