package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.execution.handshake.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The file with a cluster's secret. Whoever needs it first makes it, readable by its owner only. */
public final class SecretFile {

    private static final Set<PosixFilePermission> OPEN =
            Set.of(PosixFilePermission.OTHERS_READ, PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);

    private final Path path;

    private SecretFile(Path path) {
        this.path = path;
    }

    /** The secret in a file, which is read or made at the first call, and read again when it has changed. */
    public static Supplier<ClusterSecret> at(Path path) {
        return new FreshFiles<>(List.of(path), new SecretFile(path)::readOrMake);
    }

    private ClusterSecret readOrMake() {
        try {
            try {
                return read();
            } catch (NoSuchFileException e) {
                make();
                return read();
            }
        } catch (IOException e) {
            throw new SettingsException("the cluster's shared secret can be neither read from "
                    + path + " nor created there (" + e
                    + "). Name another file, or a copy of the cluster's: --secret-file FILE, or"
                    + " AKKORD_SECRET_FILE=FILE");
        }
    }

    private ClusterSecret read() throws IOException {
        byte[] secret = Files.readString(path).strip().getBytes(StandardCharsets.UTF_8);
        if (secret.length < ClusterSecret.LEAST_BYTES) {
            throw new SettingsException("the secret in " + path + " has " + secret.length + " characters, and needs "
                    + ClusterSecret.LEAST_BYTES + ": delete the file, and the next node creates a valid secret");
        }
        if (OwnerOnly.permissions(path).stream().anyMatch(OPEN::contains)) {
            throw new SettingsException("others can read or change the secret in " + path
                    + ", and so run code as the owner of" + " the cluster; restrict access with: chmod g-w,o= " + path);
        }
        return ClusterSecret.of(secret, path.toString());
    }

    /** Several may do so at once: the file appears whole, and the first one stays. */
    private void make() throws IOException {
        Path directory = path.toAbsolutePath().resolveSibling("");
        OwnerOnly.directory(directory);
        Path draft =
                directory.resolve(path.getFileName() + "." + HexFormat.of().formatHex(ClusterSecret.random(), 0, 8));
        try {
            OwnerOnly.write(draft, HexFormat.of().formatHex(ClusterSecret.random()) + "\n");
            Files.createLink(path, draft);
        } catch (FileAlreadyExistsException e) {
            // Another one was faster.
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
