package io.akkord.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.time.JavaTimes;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** Jackson without its conversions: no number of a string, no whole one of a fraction, no zero of nothing, no time of a number. */
final class StrictJson {
    private StrictJson() {}

    static JsonMapper newMapper() {
        JsonMapper.Builder builder = JsonMapper.builder(JsonSyntax.newFactory(
                StreamReadConstraints.DEFAULT_MAX_DEPTH, StreamReadConstraints.DEFAULT_MAX_STRING_LEN));
        // Programs without whole numbers write 2.0, and ExactParser refuses what is not whole.
        Stream.of(int.class, long.class, Integer.class, Long.class, OptionalInt.class, OptionalLong.class)
                .forEach(whole -> builder.withCoercionConfig(
                        whole, rules -> rules.setCoercion(CoercionInputShape.Float, CoercionAction.TryConvert)));
        return builder.enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
                .addModules(new Jdk8Module(), times(), RecordDeserializer.module())
                .annotationIntrospector(new RequiredUnlessOptional())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)
                .enable(
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .withCoercionConfigDefaults(all -> all.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail))
                .withCoercionConfig(
                        LogicalType.Textual,
                        text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
                .build();
    }

    private static SimpleModule times() {
        SimpleModule times = new SimpleModule("ISO 8601");
        add(times, Instant.class, JavaTimes::instant);
        add(times, LocalDate.class, JavaTimes::date);
        add(times, LocalTime.class, JavaTimes::time);
        add(times, LocalDateTime.class, JavaTimes::dateTime);
        add(times, OffsetDateTime.class, OffsetDateTime::parse);
        add(times, OffsetTime.class, OffsetTime::parse);
        add(times, ZonedDateTime.class, ZonedDateTime::parse);
        add(times, YearMonth.class, YearMonth::parse);
        add(times, Duration.class, Duration::parse);
        add(times, Period.class, Period::parse);
        return times;
    }

    private static <T> void add(SimpleModule module, Class<T> type, Function<String, T> parse) {
        module.addSerializer(type, ToStringSerializer.instance).addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser parser, DeserializationContext context) throws IOException {
                try {
                    return parse.apply(parser.getText());
                } catch (DateTimeException e) {
                    String problem = e instanceof DateTimeParseException
                            ? "is not a valid " + type.getSimpleName() + " in ISO 8601 or another common format"
                                    + (type == Instant.class ? " with a zone offset" : "")
                            : String.valueOf(e.getMessage());
                    throw JsonMappingException.from(
                            parser,
                            "%s %s; declare the field as a string or number, and convert it in your own code"
                                    .formatted(UnicodeText.truncate(parser.getText(), 60), problem),
                            e);
                }
            }
        });
    }

    /** So a misspelt component is an error, and not null in every record. */
    private static final class RequiredUnlessOptional extends JacksonAnnotationIntrospector {
        @Override
        public Boolean hasRequiredMarker(AnnotatedMember member) {
            return !member.getRawType().getName().startsWith(Optional.class.getName());
        }
    }
}
