package io.akkord.stream.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.StringValue;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecordBase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

public class SchemaRegistryTest {

    private static final String USER = """
            {"type": "record", "name": "User", "fields": [{"name": "name", "type": "string"}]}""";
    private static final String ORDER = """
            {"type": "record", "name": "Order", "fields": [
              {"name": "buyers", "type": {"type": "array", "items": %s}},
              {"name": "time", "type": ["null", {"type": "long", "logicalType": "timestamp-millis"}]},
              {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
              {"name": "counts", "type": {"type": "map", "values": "int"}},
              {"name": "size", "type": {"type": "enum", "name": "Size", "symbols": ["LARGE", "SMALL"]}},
              {"name": "note", "type": "string", "default": ""}]}""".formatted(USER);
    private static final byte[] ADA = hex("00 00000001 06 616461");

    enum Size {
        SMALL,
        LARGE
    }

    record User(String name) {}

    record Order(List<User> buyers, Optional<Instant> time, BigDecimal price, Map<String, Long> counts, Size size) {}

    /** Has the form of a class that Avro generates. */
    public static class Generated extends SpecificRecordBase {
        public static final Schema SCHEMA$ =
                new Schema.Parser().parse(USER.replace("\"User\"", "\"" + Generated.class.getCanonicalName() + "\""));

        private Object name;

        @Override
        public Schema getSchema() {
            return SCHEMA$;
        }

        @Override
        public Object get(int field) {
            return name;
        }

        @Override
        public void put(int field, Object value) {
            name = value;
        }
    }

    private RegistryMock mock;
    private SchemaRegistry registry;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        mock = new RegistryMock();
        registry = SchemaRegistry.at(mock.url() + "/");
    }

    @AfterEach
    void stop() {
        mock.close();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    private static Order order(Instant time, String price, long count) {
        return new Order(
                List.of(new User("ada")),
                Optional.ofNullable(time),
                new BigDecimal(price),
                Map.of("tea", count),
                Size.SMALL);
    }

    private SchemaRegistry with(String settings) throws IOException {
        return registry.withSettings(
                Files.writeString(directory.resolve("settings"), settings).toString());
    }

    @Test
    void avroHasTheWireFormatAndEachSchemaIsRequestedOnce() throws IOException {
        assertThat(registry.writeAvro("users-value", USER, new User("ada"))).isEqualTo(ADA);
        assertThat(registry.readAvro(ADA, User.class)).isEqualTo(new User("ada"));
        assertThat(registry.writeAvro("users-value", USER, registry.readAvro(ADA, Generated.class)))
                .isEqualTo(ADA);
        assertThat(registry.readAvro(registry.writeAvro("users-value", USER, null), User.class))
                .isNull();
        assertThat(mock.requests).containsExactly("/subjects/users-value/versions", "/schemas/ids/1");
    }

    @Test
    void avroValuesComeBackAsTheyWereWritten() throws IOException {
        for (Order order : List.of(order(Instant.ofEpochMilli(-5), "-1.50", 3), order(null, "0.00", 0))) {
            assertThat(registry.readAvro(registry.writeAvro("orders", ORDER, order), Order.class))
                    .isEqualTo(order);
        }
        assertThat(registry.writeAvro("keys", "\"bytes\"", hex("ff"))).isEqualTo(hex("00 00000002 ff"));
        assertThat(registry.readAvro(hex("00 00000002 ff"), byte[].class)).isEqualTo(hex("ff"));
    }

    @Test
    void aValueThatTheSchemaWouldChangeIsRefused() {
        Map.of(
                        "time",
                        order(Instant.ofEpochSecond(0, 1), "1", 1),
                        "price",
                        order(null, "1.005", 1),
                        "counts",
                        order(null, "1", 1L << 40))
                .forEach((field, order) -> assertThatThrownBy(() -> registry.writeAvro("orders", ORDER, order))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith("field " + field));
        assertThatThrownBy(() -> registry.writeAvro("users", USER, Map.of("name", "ada", "age", 36)))
                .hasMessageContaining("has no fields [age]");
    }

    @Test
    void anAvroSchemaMayReferToOthers() throws IOException {
        mock.add(Map.of("schema", USER));
        mock.add(Map.of(
                "schema",
                "[\"null\", \"User\"]",
                "references",
                List.of(Map.of("name", "User", "subject", "user", "version", 1))));

        assertThat(registry.readAvro(hex("00 00000002 02 06 616461"), User.class))
                .isEqualTo(new User("ada"));
    }

    @ParameterizedTest
    @CsvSource({
        "7b7d, wire format",
        "00 00000009 00, another registry",
        "00 00000001 06 61, truncated",
        "00 00000001 feffffff0f, truncated",
        "00 00000001 00 00, more bytes"
    })
    void aDamagedRecordIsNeitherAnOutageNorAWrongSetting(String bytes, String cause) {
        mock.add(Map.of("schema", USER));

        assertThatThrownBy(() -> registry.readAvro(hex(bytes), User.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void protobufHasTheWireFormatAndAnotherMessageTypeIsRefused() throws IOException {
        byte[] bytes = registry.writeProtobuf("names", StringValue.of("ada"));

        assertThat(bytes).isEqualTo(hex("00 00000001 020e 0a03616461"));
        assertThat(registry.readProtobuf(bytes, StringValue.class)).isEqualTo(StringValue.of("ada"));
        assertThatThrownBy(() -> registry.readProtobuf(bytes, BytesValue.class))
                .hasMessageContaining("type StringValue");
        assertThatThrownBy(() -> registry.readAvro(bytes, User.class)).hasMessageContaining("type PROTOBUF");
        assertThatThrownBy(() -> registry.readProtobuf(Arrays.copyOf(bytes, 10), StringValue.class))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aProtobufSchemaMayBeSourceText() throws IOException {
        mock.add(Map.of("schemaType", "PROTOBUF", "schema", """
                option java_package = "message A {"; // message B {
                enum Kind { NONE = 0; }
                message BytesValue { bytes value = 1; }
                message Outer { oneof body { string message = 1; } message /* } */ StringValue { string value = 1; } }"""));

        assertThat(registry.readProtobuf(hex("00 00000001 00"), BytesValue.class))
                .isEqualTo(BytesValue.getDefaultInstance());
        assertThat(registry.readProtobuf(hex("00 00000001 040200 0a03616461"), StringValue.class))
                .isEqualTo(StringValue.of("ada"));
    }

    @Test
    void theImportsOfAProtobufSchemaAreRegisteredAsReferences() throws Exception {
        FileDescriptor money = FileDescriptor.buildFrom(
                FileDescriptorProto.newBuilder().setName("shop/money.proto").build(), new FileDescriptor[0]);
        FileDescriptor order = FileDescriptor.buildFrom(
                FileDescriptorProto.newBuilder()
                        .addDependency(money.getName())
                        .addMessageType(DescriptorProto.newBuilder().setName("Order"))
                        .build(),
                new FileDescriptor[] {money});

        assertThat(registry.writeProtobuf(
                        "orders", DynamicMessage.getDefaultInstance(order.findMessageTypeByName("Order"))))
                .isEqualTo(hex("00 00000002 00"));
        assertThat(mock.requests).startsWith("/subjects/shop%2Fmoney.proto/versions");
        assertThat(mock.schemas.get(1).at("/references/0/version").asInt()).isEqualTo(1);
    }

    @Test
    void aRegistryThatIsAwayIsAnOutage() throws IOException {
        mock.add(Map.of("schema", USER));
        mock.failure = 503;
        assertThatThrownBy(() -> registry.readAvro(ADA, User.class)).isInstanceOf(IOException.class);
        mock.failure = 0;
        assertThat(registry.readAvro(ADA, User.class)).isEqualTo(new User("ada"));
        mock.close();
        assertThatThrownBy(() -> registry.writeAvro("users", USER, new User("ada")))
                .isInstanceOf(IOException.class);
    }

    @Test
    void wrongSettingsFailTheStream() {
        assertThatThrownBy(() -> SchemaRegistry.at(mock.url() + "/wrong").readAvro(ADA, User.class))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("check the URL");
        assertThatThrownBy(() -> with("auto.register.schemas=false").writeAvro("users", USER, new User("ada")))
                .isInstanceOf(StreamException.class);
        mock.failure = 409;
        assertThatThrownBy(() -> registry.writeAvro("users", USER, new User("ada")))
                .isInstanceOf(StreamException.class)
                .hasMessageContainingAll("the reason", "compatible");
    }

    @Test
    void credentialsComeOnlyFromTheSettingsFile() throws IOException {
        mock.authorization = "Basic YWRhOlplYnJh";

        assertThatThrownBy(() -> SchemaRegistry.at(mock.url().replace("//", "//ada:Zebra@")))
                .hasMessageContaining("withSettings")
                .hasMessageNotContaining("Zebra");
        assertThatThrownBy(() -> with("bearer.auth.token=Zebra").writeAvro("users", USER, new User("ada")))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("401")
                .hasMessageNotContaining("Zebra");
        assertThat(with("basic.auth.user.info=ada:Zebra").writeAvro("users", USER, new User("ada")))
                .isEqualTo(ADA);
    }

    @Test
    void workersOnlyReachARegistryThatTheyAllow() throws IOException {
        Provisions.Limits limits = new Provisions.Limits(1 << 20, 1, List.of("kafka:broker:9092", mock.url()));
        try (Provisions worker = new Provisions(directory, limits, bytes -> {})) {
            new WorkerEnvironment(worker).bind().call(() -> {
                assertThat(registry.writeAvro("users", USER, new User("ada"))).isEqualTo(ADA);
                assertThatThrownBy(() -> SchemaRegistry.at(mock.url() + "2").readAvro(ADA, User.class))
                        .isInstanceOf(StreamException.class)
                        .hasMessageContaining("akkord.files.allow");
                return null;
            });
        }
    }
}
