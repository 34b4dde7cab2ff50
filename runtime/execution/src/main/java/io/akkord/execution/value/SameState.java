package io.akkord.execution.value;

import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.rules.CollectionRules;
import io.akkord.execution.value.rules.Rule;
import io.akkord.execution.value.state.HiddenState;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether a decoded object is what was encoded, in all that it consists of, whatever its class calls equal. Collections are
 * if they have the same elements, in the same order where they have one.
 */
final class SameState {

    private final ValueWriter writer;

    /** The object whose fields are being compared. */
    private @Nullable Object owner;

    /** @param writer that of the enclosing value */
    SameState(ValueWriter writer) {
        this.writer = writer;
    }

    @SuppressWarnings("ReferenceEquality")
    boolean of(@Nullable Object given, @Nullable Object decoded) {
        if (given == decoded) {
            return true;
        }
        if (given == null || decoded == null) {
            return false;
        }
        if (writer.isExact() && !sameRule(given, decoded)) {
            return false;
        }
        if ((writer.isExact() || writer.isStrict()) && needsOwnForm(given, decoded)) {
            return false;
        }
        if (given instanceof List<?> list) {
            return decoded instanceof List<?> other && inOrder(list, other, this::of);
        }
        if (given instanceof Set<?> set) {
            return decoded instanceof Set<?> other && sameSet(set, other);
        }
        if (given instanceof Map<?, ?> map) {
            return decoded instanceof Map<?, ?> other && sameMap(map, other);
        }
        return given.getClass() == decoded.getClass() && sameOfClass(given, decoded);
    }

    /** Jackson knows nothing of converters, constants and the state that a class hides. */
    private boolean needsOwnForm(Object given, Object decoded) {
        Class<?> type = given.getClass();
        Converter converter = writer.converter(type);
        if (converter != null) {
            return !ConvertedForm.isOptional(converter, given);
        }
        if (type != decoded.getClass() || !BeanForm.isOfFields(type)) {
            return false;
        }
        HiddenState hidden = HiddenState.of(type);
        if (SingletonForm.constantName(given, owner) != null
                || (hidden.resolves() && Converters.mayConvert(type))
                || hidden.lostIn(given, decoded) != null) {
            return true;
        }
        hidden.warnOfOmitted(given, decoded);
        return false;
    }

    /** Jackson makes the declared class with its default constructor, which restores a rule only if the rule is all in its code. */
    private boolean sameRule(Object given, Object decoded) {
        if (isSorted(given) && !isSorted(decoded)) {
            return false;
        }
        Rule rule = CollectionRules.of(given);
        if (rule.kind() == Rule.Kind.DOUBTFUL && given.getClass() != decoded.getClass()) {
            CollectionForms.warnOfLostRule(writer, given.getClass(), rule);
        }
        return rule.kind() == Rule.Kind.NONE
                || rule.kind() == Rule.Kind.DOUBTFUL
                || (given.getClass() == decoded.getClass()
                        && rule.equals(CollectionRules.of(decoded))
                        && (rule.kind() != Rule.Kind.UNSUPPORTED || isSubclassWithoutFields(given.getClass())));
    }

    private static boolean isSorted(Object collection) {
        return collection instanceof SortedMap<?, ?> || collection instanceof SortedSet<?>;
    }

    private static boolean isSubclassWithoutFields(Class<?> type) {
        return !RefusedClasses.isJdk(type)
                && Stream.<Class<?>>iterate(type, each -> !RefusedClasses.isJdk(each), Class::getSuperclass)
                        .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                        .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    }

    private boolean sameOfClass(Object given, Object decoded) {
        if (given instanceof Object[] array) {
            return inOrder(Arrays.asList(array), Arrays.asList((Object[]) decoded), this::of);
        }
        if (given instanceof Optional<?> optional) {
            return of(optional.orElse(null), ((Optional<?>) decoded).orElse(null));
        }
        if (SingletonForm.isFor(given.getClass())) {
            return false;
        }
        if (BeanForm.isOfFields(given.getClass())) {
            FieldForm form = FieldForm.of(given.getClass());
            for (int i = 0; i < form.count(); i++) {
                Object member = form.get(i, given);
                owner = given;
                // Following a back reference would never end.
                if ((member != null && form.refersBack(i)) || !of(member, form.get(i, decoded))) {
                    return false;
                }
            }
            return true;
        }
        return Arrays.equals(bytes(given), bytes(decoded));
    }

    private byte[] bytes(Object value) {
        ValueWriter out = writer.forComparison();
        Forms.write(out, value);
        return out.toBytes();
    }

    private static <T> boolean inOrder(
            Collection<? extends T> given, Collection<? extends T> decoded, BiPredicate<T, T> same) {
        Iterator<? extends T> other = decoded.iterator();
        for (T element : given) {
            if (!other.hasNext() || !same.test(element, other.next())) {
                return false;
            }
        }
        return !other.hasNext();
    }

    private boolean sameSet(Set<?> given, Set<?> decoded) {
        if (KeyOrder.of(given) == KeyOrder.Kind.HASHES) {
            // Jackson writes several in the order of their table, which differs between equal sets.
            return given.size() < 2 && inOrder(given, decoded, this::of);
        }
        return !(given instanceof SortedSet<?> sorted && sorted.comparator() != null)
                && inOrder(given, decoded, this::of);
    }

    private boolean sameMap(Map<?, ?> given, Map<?, ?> decoded) {
        if (KeyOrder.of(given) == KeyOrder.Kind.HASHES) {
            return given.size() == decoded.size()
                    && Immutability.ofAll(given.keySet())
                    && given.entrySet().stream()
                            .allMatch(entry -> decoded.containsKey(entry.getKey())
                                    && of(entry.getValue(), decoded.get(entry.getKey())));
        }
        return !(given instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)
                && inOrder(
                        given.entrySet(),
                        decoded.entrySet(),
                        (a, b) -> of(a.getKey(), b.getKey()) && of(a.getValue(), b.getValue()));
    }
}
