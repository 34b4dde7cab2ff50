package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import io.akkord.api.GraphOptions;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentComparison;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.packed.LayoutHeader;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.log.Logged;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedValue;
import io.akkord.execution.value.type.UndecodableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that one version of a program has written are read by the next. [[a|b]] is a in the first version and b in the second. */
class ChangedClassesTest {
    private static final String SOURCE = """
            import com.fasterxml.jackson.annotation.*;
            import java.util.*;
            public class Values {
              record Gains(String item[[|, String coupon, int count, boolean paid, Optional<String> note]]) {}
              record GainsOne([[|long id, ]]String item, List<Gains> all) {}
              record GainsTwo([[|long id, ]]String item[[|, String coupon]]) {}
              [[record Address(String street, Color color, SortedSet<Color> others) {} enum Color { RED }|]]
              record Loses([[Address address, |]]String item) {}
              record Reorders([[String from, String to|String to, String from]]) {}
              record Widens([[int|long]] amount) {}
              record Retypes([[String|int]] amount) {}
              record RetypesElements(List<[[String|Long]]> amounts) {}
              record Renames(long [[amount|cents]]) {}
              record Aliased([[long amount|@JsonAlias("amount") long cents]]) {}
              [[|@JsonIgnoreProperties("amount")]] record Replaces(long [[amount|count]]) {}
              record Validates(String item[[|, String coupon]]) { Validates { [[|Objects.requireNonNull(coupon);]] } }
              enum State { [[OPEN, PAID, VOID|NEW, @JsonAlias("PAID") SETTLED, OPEN]] }
              static class Fields { Object any = 7L; [[int[] gone = {1};|String added = "new"; Optional<String> note;]]
                public String toString() { return any + [[""|" " + added + " " + note]]; } }
              static class Bean { String name; [[boolean gone = true;|String added = "new";]]
                public String toString() { return name + [[""|" " + added]]; } }
              static class Price { [[double|long]] amount; }
              static class Basket { List<Price> prices = new ArrayList<>(); }
              static class RenamedBean { long [[amount = 5|cents]]; }
              static class Switched { boolean [[enabled|active]] = true; }
              static class Limited { Object any = 7L; int [[limit|most]] = 10; }
              static class Titled { String [[title|heading]] = "none"; }
              @JsonIgnoreProperties(ignoreUnknown = true) static class Lenient { long [[amount = 5|cents]]; }
              record Grows(String item[[|, String coupon, int count]]) {}
              static class GrowingBean { String name; [[|String coupon = "SALE"; int count;]] }
              static Gains gains() { return new Gains("tea"[[|, null, 0, false, Optional.empty()]]); }
              static Loses loses(String street) {
                return new Loses([[new Address(street, Color.RED, new TreeSet<>(Set.of(Color.RED))), |]]"tea");
              }
              public static Object make(String what) {
                switch (what) {
                  case "gains": return gains();
                  case "coupon": return new Gains("tea"[[|, "SALE", 0, false, Optional.empty()]]);
                  case "coffee": return new Gains("coffee"[[|, null, 0, false, Optional.empty()]]);
                  case "nested": return Map.of("key", new GainsOne([[|0, ]]"box", List.of(gains(), gains())));
                  case "gainsTwo": return new GainsTwo([[|0, ]]"tea"[[|, null]]);
                  case "array": return new Gains[] {gains()};
                  case "loses": return loses("High Street");
                  case "collapses": return Set.of(loses("a")[[, loses("b")|]]);
                  case "reorders": return new Reorders([["a", "b"|"b", "a"]]);
                  case "widens": return new Widens(5);
                  case "retypes": return new Retypes([["5"|5]]);
                  case "elements": return new RetypesElements(List.of([["5"|5L]]));
                  case "renames": return new Renames(5);
                  case "aliased": return new Aliased(5);
                  case "replaces": return new Replaces(5);
                  case "validates": return new Validates("tea"[[|, ""]]);
                  case "states": return List.of(State.OPEN[[, State.PAID|]]);
                  case "void": return State.[[VOID|NEW]];
                  case "fields": return new Fields();
                  case "switched": Switched switched = new Switched(); [[switched.enabled = false;|]] return switched;
                  case "limited": Limited limited = new Limited(); [[limited.limit = 0;|]] return limited;
                  case "titled": Titled titled = new Titled(); [[titled.title = null;|]] return titled;
                  case "lenient": return new Lenient();
                  case "grows": return List.of(new Grows("tea"[[|, "SALE", 0]]), new GrowingBean());
                  case "renamedBean": return new RenamedBean();
                  case "bean": Bean bean = new Bean(); bean.name = "ada"; return bean;
                  default: Basket basket = new Basket(); basket.prices.add(new Price()); [[basket.prices.get(0).amount = 2.5;|]] return basket;
                }
              }
            }
            """;

    private static final String GAINS = "Gains[item=tea, coupon=null, count=0, paid=false, note=Optional.empty]";

    private static Version first;
    private static Version second;

    private record Version(ClassLoader loader, ValueCodec oldest) {
        static Version compile(Path folder, int number) throws IOException {
            Path classes = Files.createDirectory(folder.resolve("v" + number));
            Path source = Files.writeString(
                    classes.resolve("Values.java"), SOURCE.replaceAll("\\[\\[(.*?)\\|(.*?)]]", "$" + number));
            String annotations = Path.of(URI.create(JsonAlias.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toString()))
                    .toString();
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-proc:none", "-cp", annotations, source.toString()))
                    .isZero();
            ClassLoader loader =
                    new URLClassLoader(new URL[] {classes.toUri().toURL()}, Version.class.getClassLoader());
            return new Version(loader, new ValueCodec(AllowList.everything(), loader));
        }

        ValueCodec codec() {
            return oldest.forGraph(Conventions.DEFAULT);
        }

        Object make(String what) {
            try {
                return loader.loadClass("Values")
                        .getMethod("make", String.class)
                        .invoke(null, what);
            } catch (ReflectiveOperationException e) {
                throw new AssertionError(e);
            }
        }

        byte[] result(String what) {
            return codec().encode(make(what));
        }

        byte[] literal(String what) {
            return new OperationEncoder(codec()).value(make(what), () -> what);
        }
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        first = Version.compile(folder, 1);
        second = Version.compile(folder, 2);
    }

    /** Results and literals have their layouts in different places, and must be read alike. */
    private static String read(String what) {
        String text = String.valueOf(second.codec().decode(first.result(what)));
        assertThat(second.oldest().decode(first.literal(what))).hasToString(text);
        return text;
    }

    private static void assertWaits(String what, String... message) {
        assertThatThrownBy(() -> read(what))
                .matches(UndecodableException::dependsOnCode)
                .hasMessageContainingAll(message);
    }

    @Test
    void newComponentsAreNullZeroFalseOrEmptyWhereverTheRecordStands() throws IOException {
        assertThat(read("gains")).isEqualTo(GAINS);
        assertThat(read("nested")).isEqualTo("{key=GainsOne[id=0, item=box, all=[" + GAINS + ", " + GAINS + "]]}");
        assertThat((Object[]) second.codec().decode(first.result("array"))).containsExactly(second.make("gains"));

        byte[] parts = first.codec().encode(Parts.of(List.of(first.make("gains"), first.make("gains"))));
        assertThat(second.codec().decode(EncodedParts.cut(parts, 1))).hasToString(GAINS);
        assertThat(((Parts<?>) second.codec().decode(new ByteArrayInputStream(parts), parts.length)).toList())
                .hasToString("[" + GAINS + ", " + GAINS + "]");
    }

    @Test
    void componentsAreFoundByNameAndALostOneNeedsNoClass() {
        assertThat(read("loses")).isEqualTo("Loses[item=tea]");
        assertThat(read("reorders")).isEqualTo("Reorders[to=b, from=a]");
        assertThat(read("widens")).isEqualTo("Widens[amount=5]");
        assertThat(first.codec().decode(second.result("coupon"))).hasToString("Gains[item=tea]");
    }

    @Test
    void anotherTypeIsNeverMisread() {
        assertWaits("retypes", "\"amount\" of Values$Retypes is declared as int");
        assertWaits("elements", "java.util.List<java.lang.Long>");
        assertWaits("basket", "\"prices[0].amount\" of Values$Basket has a different type");
    }

    @Test
    void whatMayBeANewNameMustBeDeclared() {
        assertWaits("renames", "lost \"amount\" and gained \"cents\"", "@JsonAlias", "@JsonIgnoreProperties");
        assertWaits("renamedBean", "lost \"amount\" and gained \"cents\"");
        assertThat(read("aliased")).isEqualTo("Aliased[cents=5]");
        assertThat(read("replaces")).isEqualTo("Replaces[count=0]");
    }

    @Test
    void aZeroOrFalseIsNotReplacedByTheInitialValueOfARenamedField() {
        assertWaits("switched", "lost \"enabled\" and gained \"active\"");
        assertWaits("limited", "lost \"limit\" and gained \"most\"");
    }

    @Test
    void aPossibleRenameThatDoesNotStopTheReaderIsWarnedOf() {
        assertThat(Logged.during(() -> second.codec().decode(first.result("titled"))))
                .singleElement()
                .asString()
                .contains("@JsonAlias(\"title\")");
        assertThat(Logged.during(() -> second.codec().decode(first.result("lenient"))))
                .singleElement()
                .asString()
                .contains("@JsonAlias(\"amount\")");
    }

    @Test
    void oldCodeWarnsOnceOfEachValueThatItDropsUnlessItsClassNamesTheMember() {
        byte[] newer = second.result("grows");

        assertThat(Logged.during(() -> List.of(newer, newer).forEach(first.codec()::decode)))
                .hasSize(2)
                .allMatch(warning -> warning.contains("\"coupon\"") && warning.contains("older code"));
        assertThat(Logged.during(() -> read("replaces"))).isEmpty();
    }

    @Test
    void noKeyIsLostAndNoConstructorIsPassedOver() {
        assertWaits("collapses", "had 2 keys");
        assertWaits("validates", "rejected its components");
    }

    @Test
    void constantsAreFoundByNameOrAlias() {
        assertThat(read("states")).isEqualTo("[OPEN, SETTLED]");
        assertWaits("void", "has no constant VOID");
    }

    @Test
    void aNewFieldOfAClassKeepsWhatItsConstructorGives() {
        assertThat(read("fields")).isEqualTo("7 new Optional.empty");
        assertThat(read("bean")).isEqualTo("ada new");
    }

    @Test
    void aValueOfTheOldestFormatIsReadIfItsRecordHasOnlyGainedAFewComponents() {
        byte[] stored = first.oldest().encode(first.make("gainsTwo"));

        assertThat(second.codec().decode(stored)).hasToString("GainsTwo[id=0, item=tea, coupon=null]");
        assertThatThrownBy(() -> second.codec().decodeExactly(stored)).hasMessageContaining("has different components");
        assertThatThrownBy(() -> second.codec().decode(first.oldest().encode(first.make("reorders"))))
                .matches(UndecodableException::dependsOnCode);
    }

    @Test
    void layoutsAreWrittenOnceAndALiteralWithoutThemHasTheOldestBytes() {
        Object order = first.make("gains");
        for (Object value : List.of(order, Collections.nCopies(1_000, order))) {
            assertThat(first.codec().encode(value)).hasSize(first.oldest().encode(value).length + 6 + "item".length());
            assertThat(first.codec().digestAndSize(value))
                    .isEqualTo(ValueCodec.digest(first.codec().encode(value)));
        }
        for (String what : List.of("nested", "loses", "fields", "basket", "array")) {
            assertThat(LayoutHeader.strip(first.literal(what)))
                    .isEqualTo(first.oldest().encode(first.make(what)));
        }
    }

    private static boolean isSameContent(ValueCodec earlier, String what, Version later, String now) {
        GraphSegment stored = segment(earlier, first.make(what));
        return SegmentComparison.refusal(
                        CompiledGraph.of(stored),
                        stored,
                        segment(later.codec(), later.make(now)),
                        ValueCodec::haveSameContent)
                .isEmpty();
    }

    private static GraphSegment segment(ValueCodec codec, Object value) {
        return new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT)
                .extend(Map.of("out", Task.call(argument -> argument.equals(value), value)));
    }

    @Test
    void aGraphThatIsSubmittedAgainHasTheSameContentUnlessAValueDiffers() {
        assertThat(isSameContent(first.oldest(), "nested", first, "nested")).isTrue();
        assertThat(List.of("gains", "nested", "array", "loses", "reorders"))
                .allMatch(what -> isSameContent(first.codec(), what, second, what));
        assertThat(isSameContent(first.codec(), "gains", second, "coupon")).isFalse();
        assertThat(isSameContent(first.codec(), "gains", second, "coffee")).isFalse();
        assertThat(List.of("renames", "retypes", "basket"))
                .noneMatch(what -> isSameContent(first.codec(), what, second, what));
    }

    @Test
    void aWorkerThatHasMigratedALargeResultAnnouncesTheSizeThatItSends(@TempDir Path spill) throws IOException {
        byte[] stored = first.codec().encode(Collections.nCopies(20_000, first.make("gains")));
        try (ResultStore store = new ResultStore(graph -> second.codec(), 1 << 30, spill, DiskReserve.NONE)) {
            store.putEncoded("graph", 0, stored);
            store.get("graph", 0, true);
            store.putDecoded("graph", 1, second.codec().decode(stored), stored.length, List.of());

            for (int task = 0; task < 2; task++) {
                EncodedValue sent = store.encoded("graph", task).orElseThrow();
                assertThat(sent.content()
                                .writeTo(OutputStream.nullOutputStream())
                                .size())
                        .isEqualTo(sent.size());
            }
        }
    }
}
