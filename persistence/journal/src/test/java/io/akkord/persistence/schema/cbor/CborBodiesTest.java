package io.akkord.persistence.schema.cbor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Released builds write and read the same records with databind, which is the reference here. */
class CborBodiesTest {

    private static final CBORMapper DATABIND =
            CBORMapper.builder().addModule(new PackedArrays()).build();

    record Tree(int number, List<Tree> children) {}

    record Everything(
            boolean flag,
            long wide,
            double real,
            String text,
            byte[] bytes,
            int[] ints,
            long[] longs,
            List<String> texts,
            Tree tree) {}

    private static Everything sample(int size) {
        return new Everything(
                size % 2 == 0,
                -size * (long) size,
                size / 4.0,
                "aä€😀".repeat(size),
                new byte[size],
                IntStream.range(0, size).toArray(),
                new long[] {Long.MIN_VALUE, size, Long.MAX_VALUE},
                List.of("x".repeat(size), ""),
                new Tree(size, Collections.nCopies(size % 300, new Tree(Integer.MIN_VALUE, List.of()))));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 23, 24, 255, 256, 3999, 65_535, 70_000})
    void everyTypeOfFieldHasTheBytesThatDatabindWrites(int size) throws IOException {
        byte[] bytes = CborBodies.write(sample(size));

        assertThat(bytes).isEqualTo(DATABIND.writeValueAsBytes(sample(size)));
        assertThat(DATABIND.writeValueAsBytes(CborBodies.read(bytes, Everything.class)))
                .isEqualTo(bytes);
    }

    @Test
    void aRecordThatIsCutAnywhereIsRefused() throws IOException {
        byte[] bytes = CborBodies.write(sample(2));
        for (int length = 0; length < bytes.length; length++) {
            byte[] cut = Arrays.copyOf(bytes, length);
            assertThatIOException().isThrownBy(() -> CborBodies.read(cut, Everything.class));
        }
    }

    @Test
    void aValueOfAnotherTypeOrRangeIsRefused() throws IOException {
        for (Object wrong : Arrays.asList(null, "1", 1.5, true, 1L << 40, List.of(1))) {
            Map<String, Object> fields = new HashMap<>(Map.of("children", List.of()));
            fields.put("number", wrong);
            byte[] bytes = DATABIND.writeValueAsBytes(fields);
            assertThatIOException().isThrownBy(() -> CborBodies.read(bytes, Tree.class));
        }
    }
}
