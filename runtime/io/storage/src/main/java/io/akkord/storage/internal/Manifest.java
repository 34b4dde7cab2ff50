package io.akkord.storage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a commit in a bucket has made of a folder. The name of a part has a tag of the folder and the try, and the part counts
 * once this names it. A copy in another folder is a file like any other.
 *
 * @param id of the writing
 * @param parts paths within the folder
 * @param doomed those of the files that the commit has replaced, as long as they may not all be deleted
 * @param earlier the IDs of the preceding commits, newest first
 */
public record Manifest(String id, Set<String> parts, Set<String> doomed, List<String> earlier) {
    private static final String HEAD = "akkord-output-1 ";
    private static final String PART = "+ ";
    private static final String DOOMED = "- ";
    private static final String EARLIER = "< ";
    private static final String STAGED = "_temporary-";
    private static final Pattern TAGGED = Pattern.compile("(?s)[^.]*-(\\p{XDigit}{8})\\p{XDigit}{16}(\\..*)?");

    /** The path of a part within its folder. */
    public static String tagged(Location folder, Part part) {
        int dot = part.name().indexOf('.', part.name().lastIndexOf('/'));
        int end = dot < 0 ? part.name().length() : dot;
        return new StringBuilder(part.name())
                .insert(end, "-" + tag(folder) + part.attempt())
                .toString();
    }

    /** The name of a part before its commit. It is hidden and has no extension, so that other programs leave it out. */
    static String staged(Location folder, Part part) {
        return STAGED + tag(folder) + part.attempt();
    }

    static boolean isStaged(Location file) {
        return file.name().startsWith(STAGED) && folderOf(file).isPresent();
    }

    /**
     * Returns the empty file which says that this version of a manifest lists exactly these parts and dooms nothing. A reader
     * who finds it in a listing need not fetch the manifest, which would take a request for each day of a table.
     */
    static Location seal(Entry marker, Set<String> parts) {
        byte[] text = (marker.version() + "\n" + lines(PART, new TreeSet<>(parts))).getBytes(UTF_8);
        return marker.location()
                .parent()
                .child(Committer.ID_FILE
                        + UUID.nameUUIDFromBytes(text).toString().replace("-", ""));
    }

    static boolean isSeal(Location file) {
        return file.name().startsWith(Committer.ID_FILE)
                && file.name().substring(Committer.ID_FILE.length()).matches("\\p{XDigit}{32}");
    }

    static String untagged(String name) {
        Matcher tagged = TAGGED.matcher(name);
        return tagged.matches()
                ? name.substring(0, tagged.start(1) - 1) + Objects.requireNonNullElse(tagged.group(2), "")
                : name;
    }

    /** The folder that a file was written as a part of. */
    static Optional<Location> folderOf(Location file) {
        Matcher tagged = TAGGED.matcher(file.name());
        for (Location folder = file; tagged.matches() && !folder.path().isEmpty(); ) {
            folder = folder.parent();
            if (tag(folder).equals(tagged.group(1))) {
                return Optional.of(folder);
            }
        }
        return Optional.empty();
    }

    /** Empty also if the marker is that of another program. */
    static Optional<Manifest> read(Store store, Location folder) throws IOException {
        Optional<Entry> marker = store.stat(folder.resolve(Committer.MARKER));
        return marker.isEmpty() ? Optional.empty() : read(store, marker.get());
    }

    /** Reads a marker that was listed, or the one that has replaced it since. */
    static Optional<Manifest> read(Store store, Entry marker) throws IOException {
        if (marker.size() < HEAD.length()) {
            return Optional.empty();
        }
        try (InputStream in = new RangeStream(store, marker, 0, marker.size())) {
            return new String(in.readNBytes(HEAD.length()), UTF_8).equals(HEAD)
                    ? Optional.of(
                            parse(new String(in.readAllBytes(), UTF_8).lines().toList()))
                    : Optional.empty();
        } catch (Entry.Changed e) {
            return read(store, marker.location().parent());
        }
    }

    /** Returns the IDs of this commit and the preceding ones, newest first. */
    Stream<String> commits() {
        return Stream.concat(Stream.of(id), earlier.stream());
    }

    byte[] bytes() {
        return (HEAD + id + "\n" + lines(PART, new TreeSet<>(parts)) + lines(DOOMED, new TreeSet<>(doomed))
                        + lines(EARLIER, earlier))
                .getBytes(UTF_8);
    }

    private static Manifest parse(List<String> lines) {
        return new Manifest(
                lines.isEmpty() ? "" : lines.getFirst(),
                new HashSet<>(values(PART, lines)),
                new HashSet<>(values(DOOMED, lines)),
                values(EARLIER, lines));
    }

    private static String lines(String sign, Collection<String> values) {
        return values.stream()
                .map(value -> sign + URLEncoder.encode(value, UTF_8) + "\n")
                .collect(Collectors.joining());
    }

    private static List<String> values(String sign, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(sign))
                .map(line -> URLDecoder.decode(line.substring(sign.length()), UTF_8))
                .toList();
    }

    private static String tag(Location folder) {
        return HexFormat.of().toHexDigits(folder.path().hashCode());
    }
}
