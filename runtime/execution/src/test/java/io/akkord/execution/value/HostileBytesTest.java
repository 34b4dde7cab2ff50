package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.bean.Cbor;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.type.UndecodableException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostileBytesTest {

    private static final int INPUTS = 100_000;
    private static final long SEED = 7;
    /** Of memory, a decoded value may take so many times its bytes, and an exception with its trace a little. */
    private static final long MOST_FACTOR = 100;

    private static final long MOST_EXTRA = 1_000_000;

    private final ValueCodec codec = new ValueCodec(
            AllowList.of(List.of(RandomValues.class.getName(), RandomObjects.class.getName())),
            HostileBytesTest.class.getClassLoader());

    @Test
    void mutatedBytesEndInTheDocumentedExceptionsAndInNoLargeAllocation() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Random random = new Random(SEED);
        List<byte[]> originals = new ArrayList<>();
        for (int seed = 0; seed < 500; seed++) {
            originals.add(codec.encode(new RandomValues(seed).next()));
        }
        int decoded = 0;
        originals.forEach(codec::decode);
        for (int i = -2_000; i < INPUTS; i++) {
            byte[] bytes =
                    mutate(originals.get(random.nextInt(originals.size())).clone(), random);
            long before = threads.getCurrentThreadAllocatedBytes();
            try {
                codec.decode(bytes);
                decoded++;
            } catch (UndecodableException | NotAllowedException e) {
                assertThat(e).hasMessageNotContaining("Error");
            } catch (Throwable e) {
                fail("seed " + SEED + ", input " + i + ": " + HexFormat.of().formatHex(bytes), e);
            }
            if (i < 0) {
                continue; // classes are still being initialised
            }
            long allocated = threads.getCurrentThreadAllocatedBytes() - before;
            assertThat(allocated)
                    .as("seed %d, input %d: %s", SEED, i, HexFormat.of().formatHex(bytes))
                    .isLessThan(bytes.length * MOST_FACTOR + MOST_EXTRA);
        }
        assertThat(decoded).as("mutations that are values again").isBetween(INPUTS / 100, INPUTS * 99 / 100);
    }

    private static byte[] mutate(byte[] bytes, Random random) {
        if (bytes.length == 0) {
            return bytes;
        }
        for (int i = random.nextInt(4); i >= 0; i--) {
            int at = random.nextInt(bytes.length);
            switch (random.nextInt(4)) {
                case 0 -> bytes[at] = (byte) random.nextInt();
                case 1 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
                case 2 -> bytes[at] = -1;
                default -> bytes = java.util.Arrays.copyOf(bytes, 1 + random.nextInt(bytes.length));
            }
        }
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {Tags.BYTES, Tags.LONGS, Tags.DOUBLES, Tags.LIST, Tags.SET, Tags.MAP, Tags.STRING})
    void aLengthOfGigabytesIsRefusedBeforeAnythingIsAllocated(int tag) {
        ValueWriter out = ValueWriter.keeping(100);
        out.oneByte(tag);
        out.unsigned(Integer.MAX_VALUE - 8);
        out.fixedLong(1);
        assertThatThrownBy(() -> codec.decode(out.toBytes()))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("more than the bytes that are left");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            an unknown order                   | 76 61             | no order with the number 97
            a sorted set of two classes        | 23 02 06 02 0a 00 | TreeSet cannot hold or compare java.lang.String
            a sorted map with a null key       | 26 01 00 00       | TreeMap cannot hold or compare an entry of null
            a reversed set with null           | 2b 76 01 01 00    | TreeSet cannot hold or compare null
            a reversed map with a null key     | 2c 76 01 01 00 00 | TreeMap cannot hold or compare an entry of null
            a deque with null                  | 2d 01 00          | ArrayDeque cannot hold or compare null
            properties with null               | 3e 01 0a 00 00 00 | Properties cannot hold or compare an entry of
            a short layout                     | 39 01 00 00       | a layout has only 1 bytes
            an unknown currency                | 68 01 41          | no currency "A"
            a missing part without a reason    | 35 00             | a part is missing
            an optional int of a text          | 28 0a 00          | expected java.lang.Integer but found java.lang.String
            an optional long of an int         | 29 06 02          | expected java.lang.Long but found java.lang.Integer
            an optional double of an int       | 2a 06 02          | expected java.lang.Double but found java.lang.Integer
            a file without a name              | 69 00             | expected java.lang.String but found null
            a URI of a number                  | 61 06 02          | expected java.lang.String but found java.lang.Integer
            an address without bytes           | 6f 00 00          | expected byte[] but found null
            a socket address without a host    | 70 02 00          | expected java.lang.String but found null
            """)
    void aDamagedValueIsNeverReadAsAnotherOneAndItsErrorNamesTheCause(String damage, String hex, String cause) {
        byte[] bytes = HexFormat.ofDelimiter(" ").parseHex(hex);

        assertThatThrownBy(() -> codec.decode(bytes))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aValueForDisplayIsRefusedWithTheSameExceptionAsAnyOther() {
        byte[] thirteenthMonth = {Tags.MONTH_DAY, 26, 2};

        assertThatThrownBy(() -> codec.decodeWithoutClasses(thirteenthMonth))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("MonthOfYear");
    }

    @Test
    void aConvertedValueWithoutItsPartsIsCalledDamaged() {
        assertThatThrownBy(() -> codec.decode(converted("scala.Some", Converter.Kind.LIBRARY)))
                .hasMessageContaining("the stored form of a scala.Some lacks a part");
        assertThatThrownBy(() -> codec.decodeWithoutClasses(converted("a.B", Converter.Kind.SERIALIZER)))
                .hasMessageContaining("not stored as a serializer, a manifest and bytes");
    }

    @Test
    void anObjectWhoseFieldsAreStoredAsNullIsCalledDamaged() {
        ValueWriter out = ValueWriter.keeping(100);
        out.oneByte(Tags.BEAN);
        out.type(RandomValues.Bean.class.getName(), 0);
        out.oneByte(1);
        out.oneByte(0xF6);

        assertThatThrownBy(() -> codec.decode(out.toBytes()))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("but found null");
    }

    private static byte[] converted(String name, Converter.Kind kind) {
        ValueWriter out = ValueWriter.keeping(100);
        out.oneByte(Tags.CONVERTED);
        out.type(name, kind.ordinal());
        out.oneByte(Tags.NULL);
        return out.toBytes();
    }

    @Test
    void bytesInPlaceOfATimeAreRefusedWithTheExpectedType() throws IOException {
        ObjectMapper mapper = Cbor.of(RandomObjects.Plain.class);
        byte[] fields = mapper.writeValueAsBytes(Map.of("duration", new byte[1]));

        assertThatThrownBy(() -> mapper.readValue(fields, RandomObjects.Plain.class))
                .hasMessageContaining("Cannot deserialize value of type `java.time.Duration`");
    }

    @Test
    void nestedListsThatEachClaimTheRestOfTheBytesAreRefused() {
        int depth = 400;
        int size = 20_000;
        ValueWriter out = ValueWriter.keeping(size * 2);
        for (int i = 0; i < depth; i++) {
            out.oneByte(Tags.LIST);
            out.unsigned(size - 4L * (i + 1));
        }
        out.raw(new byte[size]);
        assertThatThrownBy(() -> codec.decode(out.toBytes()))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("more elements than bytes");
    }

    @Test
    void bytesNestedTooDeepAreRefused() {
        byte[] bytes = new byte[2 * 100_000];
        for (int i = 0; i < bytes.length; i += 2) {
            bytes[i] = Tags.LIST;
            bytes[i + 1] = 1;
        }
        assertThatThrownBy(() -> codec.decode(bytes))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("nested");
    }

    @Test
    void whatIsNestedAsDeepAsAllowedComesBack() {
        Object value = "inside";
        for (int i = 0; i < ValueWriter.MAX_DEPTH; i++) {
            value = Collections.singletonList(value);
        }
        assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
    }

    @Test
    void aClassThatIsNotListedIsNotEvenLoaded() {
        byte[] bytes = new ValueCodec(AllowList.everything(), getClass().getClassLoader()).encode(new Secret(1));
        assertThatThrownBy(() -> codec.decode(bytes))
                .isInstanceOf(NotAllowedException.class)
                .hasMessageContaining(Secret.class.getName())
                .hasMessageContaining("akkord.allow");
    }

    record Secret(int value) {}

    @ParameterizedTest
    @ValueSource(strings = {"java.lang.Thread", "java.net.Socket", "java.lang.Runtime", "java.util.ArrayList"})
    void aClassOfTheJdkIsNeverMadeFromFields(String name) {
        for (int tag : new int[] {Tags.BEAN, Tags.RECORD, Tags.ENUM}) {
            ValueWriter out = ValueWriter.keeping(1000);
            out.oneByte(tag);
            out.unsigned(0);
            out.text(name);
            out.fixedInt(0);
            out.unsigned(1);
            out.oneByte(0xA0);
            assertThatThrownBy(() ->
                            new ValueCodec(AllowList.everything(), getClass().getClassLoader()).decode(out.toBytes()))
                    .isInstanceOf(UndecodableException.class);
        }
    }

    @Test
    void aPatternWhoseMarksHaveTooManyOrdersIsRefusedBeforeItIsCompiled() {
        ValueWriter out = ValueWriter.keeping(100);
        out.oneByte(Tags.PATTERN);
        Forms.write(out, "a\u0301\u0316\u0327\u0334\u031b\u0345\u05b0\u05b1\u05b2\u05b3\u05b4");
        out.signed(Pattern.CANON_EQ);
        Pattern usual = Pattern.compile("Vi\u1ec7t ".repeat(100), Pattern.CANON_EQ);

        assertThatThrownBy(() -> codec.decode(out.toBytes()))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("more than 6 combining marks");
        assertThatThrownBy(() -> codec.encode(Pattern.compile("a" + "\u0316".repeat(7), Pattern.CANON_EQ)))
                .hasMessageContaining("omit the flag");
        assertThat(codec.decode(codec.encode(usual))).hasToString(usual.pattern());
    }

    @Test
    void aMapOfLowerCaseKeysIsRefusedIfAKeyIsNotAString() {
        ValueWriter out = ValueWriter.keeping(100);
        out.oneByte(Tags.CASE_INSENSITIVE_MAP);
        out.oneByte(1);
        out.unsigned(1);
        Forms.write(out, new byte[1]);
        Forms.write(out, "value");

        assertThatThrownBy(() -> codec.decode(out.toBytes()))
                .isInstanceOf(UndecodableException.class)
                .hasMessageContaining("not a string");
    }
}
