package io.akkord.execution.value.convert;

import io.akkord.api.TypeCodec;
import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Predicate;

/** The codecs that the classes of a loader have registered. The order of the class path never decides between two of them. */
final class RegisteredCodecs {

    static final String FILE = "META-INF/services/io.akkord.api.TypeCodec";

    private final List<TypeCodec<?, ?>> all = new ArrayList<>();

    /** @throws Unencodable if one cannot be loaded, because its values would silently get another format */
    RegisteredCodecs(ClassLoader loader) {
        try {
            for (TypeCodec<?, ?> codec : ServiceLoader.load(TypeCodec.class, loader)) {
                Objects.requireNonNull(codec.type(), () -> codec.getClass().getName() + ".type() returned null");
                all.add(codec);
            }
        } catch (ServiceConfigurationError | LinkageError | RuntimeException e) {
            throw new Unencodable("a codec cannot be loaded (" + e + "); each line of " + FILE
                    + " must name a public class with a public constructor without parameters");
        }
    }

    /** Returns the codec of the nearest supertype that has one. */
    Optional<Converter> forValues(Class<?> type) {
        List<Class<?>> types = all.stream()
                .<Class<?>>map(TypeCodec::type)
                .filter(each -> each.isAssignableFrom(type))
                .toList();
        return only(
                type,
                each -> types.contains(each)
                        && types.stream().noneMatch(other -> other != each && each.isAssignableFrom(other)));
    }

    Optional<Converter> forExactly(Class<?> type) {
        return only(type, type::equals);
    }

    private Optional<Converter> only(Class<?> type, Predicate<Class<?>> fits) {
        List<TypeCodec<?, ?>> found =
                all.stream().filter(codec -> fits.test(codec.type())).toList();
        if (found.size() > 1) {
            throw new Unencodable(type.getName() + " has the codecs "
                    + found.stream()
                            .map(each -> each.getClass().getName())
                            .sorted()
                            .toList() + "; keep only one in "
                    + FILE);
        }
        return found.stream().findFirst().map(codec -> converter(codec));
    }

    @SuppressWarnings({"unchecked", "NullAway"
    }) // The codec's own method checks the class, and gets null only from itself.
    private static <T, S> Converter converter(TypeCodec<T, S> codec) {
        Class<T> type = codec.type();
        return new Converter(
                Converter.Kind.CODEC,
                type.getName(),
                (value, ordered) -> {
                    S stored = codec.encode(type.cast(value));
                    if (type.isInstance(stored)) {
                        throw new IllegalArgumentException(
                                "it returned a " + type.getName() + " again, instead of a value of another class");
                    }
                    return stored;
                },
                stored -> Objects.requireNonNull(type.cast(codec.decode((S) stored)), "decode returned null"));
    }
}
