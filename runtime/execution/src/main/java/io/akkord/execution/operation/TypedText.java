package io.akkord.execution.operation;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.LRUMap;
import com.fasterxml.jackson.databind.util.LookupCache;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import java.io.IOException;
import java.lang.reflect.Type;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a value from the text that an operator has typed. It guesses nothing, because a signal or a start cannot be taken back. */
public final class TypedText {

    private static final ObjectMapper STRICT = JsonMapper.builder()
            .addModules(new Jdk8Module(), new JavaTimeModule(), new ParameterNamesModule(), exactForms())
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                            DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .build();

    private static final Pattern JSON =
            Pattern.compile("(?s)[\\[{\"].*|true|false|null|-?\\d+(\\.\\d+)?([eE][-+]?\\d+)?");

    private TypedText() {}

    /** Jackson would take a number for a time, in a unit of its own choice, 200 for the byte -56, and 1e50 for an infinite float. */
    private static SimpleModule exactForms() {
        SimpleModule forms = new SimpleModule();
        addForm(forms, Instant.class, Instant::parse);
        addForm(forms, Date.class, text -> Date.from(Instant.parse(text)));
        addForm(forms, Duration.class, Duration::parse);
        addForm(forms, LocalDate.class, LocalDate::parse);
        addForm(forms, LocalDateTime.class, LocalDateTime::parse);
        addForm(forms, OffsetDateTime.class, OffsetDateTime::parse);
        addForm(forms, ZonedDateTime.class, ZonedDateTime::parse);
        addForm(forms, Timestamp.class, text -> Timestamp.from(Instant.parse(text)));
        addForm(forms, java.sql.Date.class, text -> java.sql.Date.valueOf(LocalDate.parse(text)));
        Stream.of(Double.class, double.class)
                .forEach(type -> addForm(forms, type, text -> finite(Double.valueOf(text))));
        Stream.of(Float.class, float.class).forEach(type -> addForm(forms, type, text -> finite(Float.valueOf(text))));
        addForm(forms, Byte.class, Byte::valueOf);
        addForm(forms, byte.class, Byte::valueOf);
        return forms;
    }

    private static <N extends Number> N finite(N number) {
        if (!Double.isFinite(number.doubleValue())) {
            throw new IllegalArgumentException();
        }
        return number;
    }

    private static <T> void addForm(SimpleModule forms, Class<T> type, Function<String, T> parse) {
        forms.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                try {
                    return parse.apply(parser.getText());
                } catch (DateTimeException | IllegalArgumentException wrong) {
                    throw context.weirdStringException(
                            parser.getText(),
                            type,
                            wrong instanceof DateTimeException
                                    ? "write it as in ISO 8601"
                                    : "it is not a number in the range of that type");
                }
            }
        });
    }

    /** Reads JSON, in which a single string, such as a date, needs no quotes. */
    public static @Nullable Object parse(String typed, Type type) throws JsonProcessingException {
        // The caches of a shared mapper would keep the class loaders of sent code.
        ObjectMapper mapper = STRICT.copy();
        mapper.setTypeFactory(mapper.getTypeFactory()
                .withCache((LookupCache<Object, JavaType>) new LRUMap<Object, JavaType>(16, 200)));
        String text = typed.strip();
        return mapper.readValue(
                JSON.matcher(text).matches() ? text : mapper.writeValueAsString(text), mapper.constructType(type));
    }

    /** Returns why a text does not fit, without Jackson's advice about its own settings. */
    public static String reason(JsonProcessingException wrong) {
        return wrong.getOriginalMessage()
                .replaceAll("(; | \\(but | \\(set |\\. Set )[^;]*(Feature|CoercionConfig).*", "");
    }
}
