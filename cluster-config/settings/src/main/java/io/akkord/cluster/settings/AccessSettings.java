package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import io.akkord.actors.access.AccessPolicy;
import io.akkord.api.SettingsException;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.cluster.tls.Tokens;
import io.akkord.cluster.tls.UserCertificates;
import io.akkord.core.access.Pass;
import io.akkord.core.access.Quota;
import io.akkord.core.access.Right;
import io.akkord.core.access.User;
import io.akkord.core.access.Users;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reads {@code akkord.access}: whom a coordinator knows, and how a client proves its name. */
public final class AccessSettings {

    static final List<String> RIGHTS = List.of("none", "viewer", "submitter", "operator");

    private static final List<String> KEYS = List.of("right", "tokens", "slots", "open-graphs", "stored-bytes");

    private final Config config;
    private final CheckedConfig checked;

    private AccessSettings(Config config) {
        this.config = config;
        this.checked = new CheckedConfig(config);
    }

    static AccessPolicy read(Config config, Optional<Supplier<TlsMaterial>> tls) {
        AccessSettings settings = new AccessSettings(config);
        Users users = settings.users();
        AccessPolicy.Verifier verifier = (pass, address) -> pass.kind() == Pass.Kind.TOKEN
                ? Tokens.flaw(pass, users)
                : tls.map(files -> UserCertificates.flaw(pass, address, files.get()))
                        .orElse(Optional.of("this cluster has no certificates; give a token"));
        return new AccessPolicy(users, verifier, settings.file(SettingTable.AUDIT));
    }

    /**
     * The pass of a client: its token, else its certificate if that is a user's.
     *
     * @param address its own, {@code host:port}
     */
    public static Optional<Supplier<Pass>> pass(Config config, String address) {
        return new AccessSettings(config)
                .file(SettingTable.TOKEN_FILE)
                .map(Tokens::at)
                .or(() -> SettingsReader.tls(config).flatMap(files -> UserCertificates.passes(files, address)));
    }

    private Optional<Path> file(Setting.Text setting) {
        return checked.text(setting).equals(HttpSettings.OFF) ? Optional.empty() : Optional.of(checked.path(setting));
    }

    private Users users() {
        Map<String, User> users = new TreeMap<>();
        checked.names(SettingTable.USERS).forEach(name -> users.put(name, user(name)));
        String unnamed = checked.choice(SettingTable.UNNAMED);
        Right byDefault = users.isEmpty() ? Right.OPERATOR : Right.NONE;
        return new Users(users, unnamed.equals("auto") ? byDefault : right(unnamed));
    }

    private User user(String name) {
        String at = checked.entry(SettingTable.USERS, "user", name, KEYS);
        return new User(
                right(checked.choice(new Setting.Choice(at + ".right", RIGHTS))),
                tokens(new Setting.Texts(at + ".tokens", "hashes as \"akkord token\" prints them, not the tokens")),
                new Quota(count(at + ".slots"), count(at + ".open-graphs"), bytes(at + ".stored-bytes")));
    }

    /** What stands there instead may be a token, and is not shown. */
    private List<String> tokens(Setting.Texts setting) {
        List<String> hashes = config.hasPath(setting.path()) ? checked.texts(setting) : List.of();
        if (!hashes.stream().allMatch(hash -> hash.matches(Tokens.HASH))) {
            throw new SettingsException(
                    setting.path() + " (" + checked.origin(setting) + ") must contain only " + setting.allowed());
        }
        return hashes;
    }

    private int count(String path) {
        return config.hasPath(path) ? checked.count(new Setting.Count(path, 1, 1_000_000)) : 0;
    }

    private long bytes(String path) {
        return config.hasPath(path) ? checked.size(new Setting.Size(path, 1L << 10, 1L << 50, false)) : 0;
    }

    private static Right right(String word) {
        return Right.valueOf(word.toUpperCase(Locale.ROOT));
    }
}
