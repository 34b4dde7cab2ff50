package io.akkord.cluster.settings;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;
import io.akkord.execution.log.Notice;
import java.io.File;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the {@code include} statements of a settings file. By itself, HOCON skips an include that is missing or unreadable,
 * and it finds no include at all if the including file was named without a folder. A skipped file may be the one that turns
 * access control on, so includes are required here. Only in a program's own {@code application.conf}, where optional includes are
 * common, does a missing one cause a warning instead. An instance serves one parse, in one thread.
 */
final class Includes implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderClasspath, ConfigIncluderURL {

    private static final List<String> ENDINGS = List.of(".conf", ".json", ".properties");

    /** The file that is being parsed, or null while the text comes from elsewhere, such as the class path. */
    private @Nullable Path current;

    private @Nullable ConfigIncluder library;

    private final boolean mayBeMissing;

    private Includes(@Nullable Path file, boolean mayBeMissing) {
        this.current = file;
        this.mayBeMissing = mayBeMissing;
    }

    /** Returns the options for one parse of the given file, or of a text that is not a file. */
    static ConfigParseOptions of(@Nullable Path file) {
        return ConfigParseOptions.defaults().setIncluder(new Includes(file, false));
    }

    /** Returns the options for one parse of the {@code application.conf} on the class path. */
    static ConfigParseOptions ofApplication() {
        return ConfigParseOptions.defaults().setIncluder(new Includes(null, true));
    }

    /** The library passes its own includer, which reads a file once this class has found it. */
    @Override
    public ConfigIncluder withFallback(ConfigIncluder fallback) {
        library = fallback;
        return this;
    }

    @Override
    public ConfigObject include(ConfigIncludeContext context, String name) {
        if (current == null || isUrl(name)) {
            return require(context, name, null, strict -> library().include(strict, name));
        }
        List<Path> places =
                folders(current).map(folder -> folder.resolve(name)).distinct().toList();
        for (Path place : places) {
            Path file = existing(place).orElse(null);
            if (file != null) {
                return require(
                        context, file.toString(), file, strict -> library().include(strict, place.toString()));
            }
        }
        String looked = places.stream().map(Path::toString).collect(Collectors.joining(" or "));
        return resource(context, name.replaceFirst("^/", ""), looked);
    }

    /** As HOCON specifies, {@code file("name")} is relative to the working directory. */
    @Override
    public ConfigObject includeFile(ConfigIncludeContext context, File name) {
        Path place = name.toPath().toAbsolutePath();
        return require(
                context,
                place.toString(),
                existing(place).orElse(null),
                strict -> ((ConfigIncluderFile) library()).includeFile(strict, place.toFile()));
    }

    @Override
    public ConfigObject includeResources(ConfigIncludeContext context, String name) {
        return resource(context, name, "the resource " + name);
    }

    @Override
    public ConfigObject includeURL(ConfigIncludeContext context, URL url) {
        return require(
                context, url.toString(), null, strict -> ((ConfigIncluderURL) library()).includeURL(strict, url));
    }

    private ConfigObject resource(ConfigIncludeContext context, String name, String shown) {
        return require(
                context, shown, null, strict -> ((ConfigIncluderClasspath) library()).includeResources(strict, name));
    }

    private ConfigObject require(
            ConfigIncludeContext context,
            String shown,
            @Nullable Path file,
            Function<ConfigIncludeContext, ConfigObject> reading) {
        Path including = current;
        if (file != null) {
            SettingsFiles.check(file);
        }
        current = file;
        try {
            return reading.apply(context.setParseOptions(context.parseOptions().setAllowMissing(false)));
        } catch (ConfigException.IO e) {
            String problem = (including == null ? "the configuration" : including.toString()) + " includes "
                    + Redaction.message(shown) + ", which " + (file == null ? "was not found" : "cannot be read")
                    + ". Provide a readable file, which may be empty, or correct or remove the include";
            if (mayBeMissing && file == null && context.parseOptions().getAllowMissing()) {
                Notice.give(problem);
                return ConfigFactory.empty().root();
            }
            throw new SettingsException(problem);
        } finally {
            current = including;
        }
    }

    private ConfigIncluder library() {
        return Objects.requireNonNull(library);
    }

    /** Returns the folder in which the file was named and then, for a symbolic link, the folder of its target. */
    private static Stream<Path> folders(Path file) {
        Path named = file.toAbsolutePath();
        try {
            return Files.isSymbolicLink(named)
                    ? Stream.of(named.resolveSibling(""), named.toRealPath().resolveSibling(""))
                    : Stream.of(named.resolveSibling(""));
        } catch (IOException e) {
            // A pipe such as /dev/stdin is a link without a real path.
            return Stream.of(named.resolveSibling(""));
        }
    }

    /** A name without a known ending stands for that name with any of the endings. */
    private static Optional<Path> existing(Path place) {
        String name = place.toString();
        Stream<String> names = ENDINGS.stream().anyMatch(name::endsWith)
                ? Stream.of(name)
                : ENDINGS.stream().map(ending -> name + ending);
        return names.map(Path::of).filter(Files::exists).findFirst();
    }

    @SuppressWarnings("deprecation") // URI rejects text that URL accepts.
    private static boolean isUrl(String name) {
        try {
            return !new URL(name).getProtocol().isEmpty();
        } catch (MalformedURLException e) {
            return false;
        }
    }
}
