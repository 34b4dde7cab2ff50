package io.akkord.execution.value.layout;

import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The members of a record or of another class as this node has it, in the order in which they are written. */
public final class Members {
    /** So many members may have been added to a class whose values were written without a layout. */
    private static final int MOST_GUESSED = 3;

    private static final int MOST_REMEMBERED = 64;

    private final Class<?> type;
    private final List<Member> members;
    private final int shape;
    private final Layout layout;
    private final boolean isOfLibrary;
    private final Map<Integer, Optional<List<String>>> guessed = new ConcurrentHashMap<>();

    /** @param tag the tag with which objects of the class are written */
    public Members(int tag, Class<?> type, List<Field> fields) {
        this.type = type;
        this.members = fields.stream()
                .map(field -> new Member(name(field, fields), field))
                .toList();
        this.shape = shape(members);
        this.layout = Layout.of(
                tag,
                type,
                names(members),
                fields.stream()
                        .map(Field::getGenericType)
                        .filter(ParameterizedType.class::isInstance)
                        .map(Type::getTypeName)
                        .collect(Collectors.joining(";")));
        this.isOfLibrary = StableNames.isOfLibrary(type);
    }

    private static String name(Field field, List<Field> all) {
        boolean isShadowed = all.stream()
                .anyMatch(other -> !other.equals(field) && other.getName().equals(field.getName()));
        return (isShadowed ? field.getDeclaringClass().getSimpleName() + "." : "") + field.getName();
    }

    private static List<String> names(List<Member> members) {
        return members.stream().map(Member::name).toList();
    }

    private static int shape(List<Member> members) {
        CRC32C crc = new CRC32C();
        for (Member member : members) {
            crc.update((member.field().getName() + ":" + StableNames.of(member.type()) + ";")
                    .getBytes(StandardCharsets.UTF_8));
        }
        int value = (int) crc.getValue();
        return value == 0 ? 1 : value;
    }

    /** A number that differs, but for chance, when names, types or order of the members differ. Never 0. */
    public int shape() {
        return shape;
    }

    public Layout layout() {
        return layout;
    }

    /** Whether the class belongs to one of Akkord's libraries. */
    public boolean isOfLibrary() {
        return isOfLibrary;
    }

    /**
     * How to read objects that were written with this shape and layout.
     *
     * @param stored null if the value has no layout for the class
     * @return null if the class has not changed
     * @throws UndecodableException if the members that were written are not known
     */
    public @Nullable Migration migrationFrom(int storedShape, @Nullable Layout stored) {
        if (storedShape == shape && (stored == null || stored.equals(layout))) {
            return null;
        }
        return migrationFrom(
                stored != null ? stored.names() : guess(storedShape).orElseThrow(this::changed));
    }

    /** How to read objects that were written with members of these names. */
    public Migration migrationFrom(List<String> names) {
        return new Migration(type, members, names);
    }

    /** The failure for a value that was written with other members and cannot be migrated. */
    public UndecodableException changed() {
        return new UndecodableException((type.isRecord()
                        ? "record " + type.getName() + " has different components"
                        : "class " + type.getName() + " has different fields")
                + " on this node than where the value was encoded; use the same jar on all nodes");
    }

    /** If members were only added, the former ones are the only selection that has the stored shape. */
    private Optional<List<String>> guess(int storedShape) {
        if (guessed.size() >= MOST_REMEMBERED) {
            guessed.clear();
        }
        return guessed.computeIfAbsent(storedShape, wanted -> {
            List<List<String>> found = new ArrayList<>();
            select(members, 0, wanted, found);
            return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
        });
    }

    private void select(List<Member> selection, int from, int wanted, List<List<String>> found) {
        if (shape(selection) == wanted) {
            found.add(names(selection));
        }
        for (int i = from; i < selection.size() && members.size() - selection.size() < MOST_GUESSED; i++) {
            List<Member> fewer = new ArrayList<>(selection);
            fewer.remove(i);
            select(fewer, i, wanted, found);
        }
    }

    /** Whether a value is what a member has if it was not stored: null, zero, false or an empty optional. */
    public static boolean isAbsent(@Nullable Object value) {
        return Member.isAbsent(value);
    }
}
