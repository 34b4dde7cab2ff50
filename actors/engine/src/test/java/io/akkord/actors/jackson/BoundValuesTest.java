package io.akkord.actors.jackson;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.serialization.jackson.JacksonMigration;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.convert.Serializers;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BoundValuesTest {

    private static final Conventions LENIENT = Conventions.LENIENT;

    private static final ClassLoader LOADER = BoundValuesTest.class.getClassLoader();
    private static final String HERE = BoundValuesTest.class.getName();

    private static final Config BOUND = ConfigFactory.parseString("""
            akka.actor.serialization-bindings { "%1$s$Json" = jackson-json, "%1$s$Cbor" = jackson-cbor }
            akka.actor.serialization-bindings { "example.OnlyOnOtherNodes" = jackson-json }
            """.formatted(HERE));

    private static final Serializers SERIALIZERS = serializers(BOUND);
    private static final ValueCodec CODEC = codec(AllowList.everything(), SERIALIZERS);

    interface Json {}

    interface Cbor {}

    record Login(
            @JsonProperty("user_name") String user,
            @JsonIgnore String password) implements Json {}

    record Event(Instant time, Optional<String> note, byte[] data) implements Cbor {}

    record Tables(Set<String> names, Map<String, Integer> counts) implements Json {}

    record Meeting(String title, ZonedDateTime start) implements Json {}

    record Former(String name, int cents) implements Json {}

    record Present(String name, int cents, String currency) implements Json {}

    record Wrapper(
            String name,
            @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Content content) implements Json {}

    interface Content {}

    record Text(String text, int size) implements Content {}

    public static final class AddCurrency extends JacksonMigration {
        @Override
        public int currentVersion() {
            return 2;
        }

        @Override
        public String transformClassName(int from, String name) {
            return Present.class.getName();
        }

        @Override
        public JsonNode transform(int from, JsonNode json) {
            return ((ObjectNode) json).put("currency", "EUR");
        }
    }

    private static Serializers serializers(Config config) {
        return JacksonSource.ofSettings(config).of(LOADER).orElseThrow();
    }

    private static ValueCodec codec(AllowList allowed, Serializers serializers) {
        return new ValueCodec(allowed, LOADER, loader -> Optional.of(serializers)).forGraph(Conventions.DEFAULT);
    }

    @Test
    void aBoundValueIsStoredWithItsAnnotations() {
        byte[] bytes = CODEC.encode(List.of(new Login("ada", "secret")));

        assertThat(new String(bytes, ISO_8859_1)).contains("{\"user_name\":\"ada\"}");
        assertThat(CODEC.decode(bytes)).isEqualTo(List.of(new Login("ada", null)));
        assertThat(CODEC.decodeWithoutClasses(bytes))
                .isEqualTo(List.of(new Classless(Login.class.getName(), Map.of("user_name", "ada"))));
    }

    @Test
    void cborHasTheModulesOfAkka() {
        Event event = new Event(Instant.EPOCH, Optional.of("note"), new byte[] {1});
        byte[] bytes = CODEC.encode(event);

        assertThat(new String(bytes, ISO_8859_1)).contains("jackson-cbor").doesNotContain("\"note\"");
        assertThat(CODEC.decode(bytes)).usingRecursiveComparison().isEqualTo(event);
    }

    @Test
    void equalHashTablesHaveEqualBytes() {
        Tables one = new Tables(new HashSet<>(List.of("Aa", "BB")), new HashMap<>());
        Tables other = new Tables(new HashSet<>(List.of("BB", "Aa")), new HashMap<>());
        List.of("Aa", "BB").forEach(key -> one.counts().put(key, 1));
        List.of("BB", "Aa").forEach(key -> other.counts().put(key, 1));
        byte[] bytes = CODEC.encode(one);

        assertThat(new String(bytes, ISO_8859_1)).contains("jackson-json");
        assertThat(bytes).isEqualTo(CODEC.encode(other)).isEqualTo(CODEC.encode(CODEC.decode(bytes)));
    }

    @Test
    void aValueThatJacksonWouldChangeIsStoredByItsFields() {
        Meeting meeting = new Meeting("tea", Instant.EPOCH.atZone(ZoneId.of("Asia/Tokyo")));

        assertThat(CODEC.decode(CODEC.encode(meeting))).isEqualTo(meeting);
    }

    @Test
    void aMigrationRenamesTheClassAndOlderCodeWaits() {
        ValueCodec later = codec(
                AllowList.of(List.of(Present.class.getName())),
                serializers(ConfigFactory.parseString("""
                        akka.serialization.jackson.migrations { "%1$s$Former" = "%1$s$AddCurrency" }
                        akka.serialization.jackson.migrations { "%1$s$Present" = "%1$s$AddCurrency" }
                        """.formatted(HERE)).withFallback(BOUND)));
        Present present = new Present("tea", 3, "EUR");

        assertThat(later.decode(CODEC.encode(new Former("tea", 3)))).isEqualTo(present);
        assertThatThrownBy(() -> CODEC.decode(later.encode(present)))
                .matches(UndecodableException::dependsOnCode)
                .hasMessageContaining("akka.serialization.jackson.migrations");
    }

    @Test
    void theAllowListCoversTheValueAndTheClassesThatItsDataNames() {
        Wrapper value = new Wrapper("a", new Text("b", 1));
        byte[] bytes = CODEC.encode(value);
        assertThat(new String(bytes, ISO_8859_1)).contains("@class");

        for (Class<?> allowed : List.of(Wrapper.class, Text.class)) {
            ValueCodec codec = codec(AllowList.of(List.of(allowed.getName())), SERIALIZERS);
            assertThatThrownBy(() -> codec.decode(bytes)).isInstanceOf(NotAllowedException.class);
        }
        assertThat(codec(AllowList.of(List.of(HERE)), SERIALIZERS).decode(bytes))
                .isEqualTo(value);
    }

    @Test
    void nothingIsCompressedSoThatLimitsSeeTheWholeSize() {
        Former large = new Former("x".repeat(100_000), 1);
        Serializers.Payload compressed =
                new Serializers.Payload("jackson-json", Former.class.getName(), new byte[] {0x1f, (byte) 0x8b, 8});

        assertThat(CODEC.encodeUpTo(large, 50_000)).isEmpty();
        assertThat(CODEC.decode(CODEC.encode(large))).isEqualTo(large);
        assertThatThrownBy(() -> SERIALIZERS.read(compressed, new ClassFinder(AllowList.everything(), LOADER)))
                .hasMessageContaining("compressed");
    }

    @Test
    void aProcessWithoutTheBindingWaitsForIt() {
        byte[] bytes = CODEC.encode(new Former("tea", 3));

        assertThatThrownBy(() -> new ValueCodec(AllowList.everything(), LOADER).decode(bytes))
                .matches(UndecodableException::dependsOnCode)
                .hasMessageContaining("akka.actor.serialization-bindings");
    }

    @Test
    void anOlderGraphKeepsItsBytes() {
        ValueCodec unbound = new ValueCodec(AllowList.everything(), LOADER, loader -> Optional.empty());

        assertThat(CODEC.forGraph(LENIENT).encode(new Former("tea", 3)))
                .isEqualTo(unbound.forGraph(LENIENT).encode(new Former("tea", 3)));
    }
}
