package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Users;
import io.akkord.execution.handshake.ClusterSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tokens of users: a name, a colon, and 32 random bytes. Coordinators know only their hashes. */
public final class Tokens {

    /** What {@link #hash} gives. */
    public static final String HASH = "[0-9a-f]{64}";

    private static final Pattern TOKEN = Pattern.compile("\uFEFF?\\s*((" + Users.NAME + "):[0-9a-f]{64})\\s*");

    private Tokens() {}

    /** Writes a new one into a new file, readable by its owner only; gives its hash. */
    public static String make(String user, Path file) {
        String token = requireName(user) + ":" + HexFormat.of().formatHex(ClusterSecret.random());
        try {
            OwnerOnly.write(file, token + "\n");
        } catch (FileAlreadyExistsException e) {
            throw new SettingsException(
                    file + " already exists, and may be in use. Give another file, or delete it first");
        } catch (IOException e) {
            throw new SettingsException("the token cannot be written to " + file + " (" + e + "); give another file");
        }
        return hash(token);
    }

    static String requireName(String user) {
        if (!user.matches(Users.NAME)) {
            throw new SettingsException(
                    "\"" + user + "\" is not a valid user name; give at most 64 letters, digits and _ . @ -, a"
                            + " letter or digit first");
        }
        return user;
    }

    /** The pass for the token in a file, which is read again when it has changed. */
    public static Supplier<Pass> at(Path file) {
        return new FreshFiles<>(List.of(file), () -> read(file));
    }

    /** The pass for a token; empty if the text does not have the form of one. */
    public static Optional<Pass> parse(String text) {
        return Optional.of(TOKEN.matcher(text))
                .filter(Matcher::matches)
                .map(token -> new Pass(Pass.Kind.TOKEN, token.group(2), token.group(1)));
    }

    private static Pass read(Path file) {
        String make = "; an operator can create one with: akkord token NAME --out FILE";
        try {
            return parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
                    .orElseThrow(() -> new SettingsException("there is no token in " + file
                            + ", which must contain one line NAME:DIGITS in UTF-8" + make));
        } catch (IOException e) {
            throw new SettingsException("the token file " + file + " cannot be read (" + e + ")" + make);
        }
    }

    /** Why a token is none of its user's. While nobody is listed there is nothing to hold it against, and nothing to gain by it. */
    public static Optional<String> flaw(Pass pass, Users users) {
        boolean isKnown = users.byName().isEmpty()
                || users.named(pass.name())
                        .filter(user -> user.tokens().contains(hash(pass.proof())))
                        .isPresent();
        return isKnown
                ? Optional.empty()
                : Optional.of("the coordinator does not know this token of " + pass.name() + ": its hash is not in"
                        + " akkord.access.users." + pass.name() + ".tokens. Ask an operator for a registered token");
    }

    private static String hash(String token) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java has SHA-256", e);
        }
    }
}
