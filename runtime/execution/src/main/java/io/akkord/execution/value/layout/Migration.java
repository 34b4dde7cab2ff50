package io.akkord.execution.value.layout;

import io.akkord.execution.value.type.DeclaredType;
import io.akkord.execution.value.type.UndecodableException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Gives the members of stored objects to the members that their class has now, by name. Immutable. */
public final class Migration {
    private static final int LOST = -1;

    private final Class<?> type;
    private final List<Member> members;
    private final List<String> stored;

    /** For each stored member, its place among the present ones. */
    private final int[] places;

    private final BitSet gained = new BitSet();

    Migration(Class<?> type, List<Member> members, List<String> stored) {
        this.type = type;
        this.members = members;
        this.stored = stored;
        this.places = new int[stored.size()];
        Arrays.fill(places, LOST);
        gained.set(0, members.size());
        match((member, name) -> member.name().equals(name));
        match((member, name) -> FormerNames.isAlias(member.field(), name));
    }

    private void match(BiPredicate<Member, String> isSame) {
        for (int i = 0; i < places.length; i++) {
            for (int place = 0; place < members.size() && places[i] == LOST; place++) {
                if (gained.get(place) && isSame.test(members.get(place), stored.get(i))) {
                    places[i] = place;
                    gained.clear(place);
                }
            }
        }
    }

    /** Whether a present member was not stored. */
    public boolean isGained(int place) {
        return gained.get(place);
    }

    /**
     * Reads the members of one object.
     *
     * @param kept reads the next value
     * @param lost reads the next value, whose classes may be gone
     * @param initial gives the value that a present member keeps if it was not stored
     * @return a value for each present member
     * @throws UndecodableException if a value does not fit its member, or may belong to a new one
     */
    public @Nullable Object[] read(
            Supplier<@Nullable Object> kept, Supplier<@Nullable Object> lost, IntFunction<@Nullable Object> initial) {
        @Nullable Object[] values = new Object[members.size()];
        gained.stream().forEach(place -> values[place] = members.get(place).absent());
        for (int i = 0; i < places.length; i++) {
            if (places[i] == LOST) {
                drop(stored.get(i), lost.get(), place -> !Member.isAbsent(initial.apply(place)));
            } else {
                values[places[i]] = fit(members.get(places[i]), kept.get());
            }
        }
        return values;
    }

    /** A null, zero or false is what a new member has anyway, unless its constructor gives it something else. */
    private void drop(String name, @Nullable Object value, IntPredicate isPreset) {
        boolean isAbsent = Member.isAbsent(value);
        Optional<String> heir = gained.stream()
                .filter(place -> !isAbsent || isPreset.test(place))
                .mapToObj(members::get)
                .filter(member -> value == null ? !member.type().isPrimitive() : member.couldHold(value))
                .map(Member::name)
                .findFirst();
        if (!isAbsent || heir.isPresent()) {
            // A null fits too many types to suggest a rename.
            FormerNames.drop(type, name, value == null ? Optional.empty() : heir);
        }
    }

    private @Nullable Object fit(Member member, @Nullable Object read) {
        Object value = DeclaredType.fit(DeclaredType.of(member.field().getGenericType()), member.widen(read));
        if (!member.fits(value)) {
            throw new UndecodableException("\"" + member.name() + "\" of " + type.getName() + " is declared as "
                    + member.field().getGenericType().getTypeName()
                    + " on this node, and the encoded value has a different type. Restore the previous type,"
                    + " and add a member with another name for the new one");
        }
        return value;
    }
}
