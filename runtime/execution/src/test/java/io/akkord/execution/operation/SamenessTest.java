package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Operation;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.StaticValue;
import io.akkord.core.graph.TableCodec;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.value.ValueCodec;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a name and a worker notice of other code and of other values in static fields. */
class SamenessTest {

    private static final String SHOP = """
            public class Shop {
                public static int taxPercent;
                public static String password = "";
                @ProcessLocal public static String host = "client";
                public static int calls;
                public static int unread;
                public static Map<Integer, Integer> cache = new HashMap<>();
                static int gross(int net) {
                    calls++;
                    return cache.computeIfAbsent(net, _ -> Rules.fee()) + net + net * taxPercent / 100 + 0 * (password + host).length();
                }
                public static Operation1<Integer, Integer> operation() { return Shop::gross; }
                public static Task<Integer> task() { return Task.call(operation(), 100); }
                @Step("sameness-fee") static int declared() { return Rules.fee(); }
                public static Task<Integer> step() { return Task.call(Shop::declared); }
            }
            class Rules { static int fee() { return FEE; } static int other() { return OTHER; } }
            """;

    @TempDir
    Path directory;

    @AutoClose
    private final Builds builds = new Builds();

    private Class<?> shop(int fee, int other) throws Exception {
        return builds.compile(directory, SHOP.replace("FEE", "" + fee).replace("OTHER", "" + other));
    }

    private static Object compute(Session session, Class<?> shop, String task) throws Exception {
        return session.compute(task, (Task<?>) shop.getMethod(task).invoke(null));
    }

    private static ValueCodec codecOf(Class<?> shop) {
        return new ValueCodec(AllowList.everything(), shop.getClassLoader());
    }

    /** As a client of other processes encodes it. */
    private static OperationSpec sent(Class<?> shop) throws Exception {
        OperationEncoder encoder = new OperationEncoder(codecOf(shop));
        return encoder.within(encoder)
                .operation((Operation) shop.getMethod("operation").invoke(null), Task.Kind.CALL);
    }

    private static Object run(OperationSpec spec, Class<?> worker) throws Throwable {
        return new OperationResolver(AllowList.everything(), worker.getClassLoader(), codecOf(worker))
                .resolve(spec)
                .invoke(new Object[] {100});
    }

    @Test
    void aNameIsRefusedAfterAHelperHasChangedButNotAfterAnUnrelatedEdit() throws Exception {
        Class<?> first = shop(1, 1);
        try (Session session = new InlineSession(first.getClassLoader())) {
            assertThat(compute(session, first, "task")).isEqualTo(101);
            assertThat(compute(session, first, "step")).isEqualTo(1);
            Class<?> mended = shop(2, 1);

            assertThat(compute(session, shop(1, 2), "task")).isEqualTo(101);
            assertThatThrownBy(() -> compute(session, mended, "task"))
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContainingAll(
                            "the code of Shop.gross or of a method that it calls has changed", "delete the graph");
            assertThat(compute(session, mended, "step"))
                    .as("a declared step has its own rules")
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record Sale(int cents) { Sale { cents *= EDIT; } } static Object run() { return Task.call((Object type) -> Sale.class.getName(), 0); }",
                "record Item(int n) implements Comparable<Item> { public int compareTo(Item o) { return n * EDIT; } } static Object run() { var items = List.of(new Item(1)); return Task.call(() -> Collections.max(items).hashCode()); }",
                "record Scale() implements IntUnaryOperator { public int applyAsInt(int n) { return n * EDIT; } } static int use(IntUnaryOperator f) { return f.applyAsInt(1); } static Object run() { return Task.call(Shop::use, new Scale()); }",
                "enum Color { RED, C_EDIT } static Object run() { return Task.call(() -> EnumSet.allOf(Color.class).toString()); }",
                "static Long since; static Object run() { since = EDIT == 1 ? null : 5L; return Task.call(() -> String.valueOf(since)); }",
                "static volatile int rate; static Object run() { rate = EDIT; return Task.call(() -> rate); }",
                "static int rate; static { defaults(); } static void defaults() { rate = 7; } static Object run() { rate = EDIT; return Task.call(() -> rate); }"
            })
    void aNameIsRefusedAfterAnEditThatItsOperationDoesNotCallDirectly(String members) throws Exception {
        String source =
                "public class Shop { " + members + " public static Task<?> task() { return (Task<?>) run(); } }";
        Class<?> first = builds.compile(directory, source.replace("EDIT", "1"));
        Class<?> second = builds.compile(directory, source.replace("EDIT", "2"));
        try (Session session = new InlineSession(first.getClassLoader())) {
            compute(session, first, "task");
            compute(session, builds.reload(first), "task");

            assertThatThrownBy(() -> compute(session, second, "task")).hasMessageContaining("the name is already used");
        }
    }

    @Test
    void aNameIsRefusedAfterAStaticSettingHasChangedButNotAfterACounterHas() throws Exception {
        Class<?> shop = shop(0, 0);
        try (Session session = new InlineSession(shop.getClassLoader())) {
            shop.getField("taxPercent").set(null, 19);
            assertThat(compute(session, shop, "task")).isEqualTo(119);
            assertThat(compute(session, shop, "task")).isEqualTo(119);
            shop.getField("taxPercent").set(null, 7);

            assertThatThrownBy(() -> compute(session, shop, "task"))
                    .hasMessageContaining("the static field shop.Shop.taxPercent");
        }
    }

    @Test
    void aWorkerRefusesToReadAnotherValueThanTheClientHasSet() throws Throwable {
        Class<?> client = shop(0, 0);
        Class<?> worker = builds.reload(client);
        client.getField("taxPercent").set(null, 19);
        client.getField("unread").set(null, 1);
        worker.getField("host").set(null, "worker");
        worker.getField("calls").set(null, 8);
        OperationSpec spec = sent(client);

        assertThatThrownBy(() -> run(spec, worker))
                .hasMessageContainingAll("shop.Shop.taxPercent", "as an argument", "@ProcessLocal");
        worker.getField("taxPercent").set(null, 19);
        assertThat(run(spec, worker)).isEqualTo(119);

        client.getField("calls").set(null, 100);
        assertThatThrownBy(() -> run(sent(client), worker)).hasMessageContaining("shop.Shop.calls");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Map<String, Integer> T = new HashMap<>(); static void fill() { T.put(\"a1\", 7); } static int read(int n) { var out = new HashMap<Integer, Integer>(); out.put(n, T.getOrDefault(\"a\" + n / 100, 0)); return out.get(n); }",
                "private static final List<Integer> T = new ArrayList<>(); static void fill() { T.add(7); } static int read(int n) { int sum = 0; for (int each : T) sum += each; return sum; }",
                "static class Rates { static final int[] T = new int[5000]; } static void fill() { Arrays.fill(Rates.T, 7); } static int read(int n) { int max = 0; for (int each : Rates.T) max = Math.max(max, each); return max; }",
                "static final int[][] T = new int[2][2]; static void fill() { T[1][1] = 7; } static int read(int n) { return T[n / 100][1]; }",
                "static Set<Integer> T = new TreeSet<>(); static void fill() { T = new HashSet<>(List.of(100)); } static int read(int n) { return T != null && T.contains(n) ? 7 : 0; }",
                "static class Settings { private static final Settings T = new Settings(); int rate; static Settings get() { return T; } } static void fill() { Settings.get().rate = 7; } static int read(int n) { return Settings.get().rate; }",
                "enum Settings { T; int rate; } static void fill() { Settings.T.rate = 7; } static int read(int n) { return Settings.T.rate; }",
                "static final java.util.concurrent.atomic.AtomicInteger T = new java.util.concurrent.atomic.AtomicInteger(); static void fill() { T.set(7); } static int read(int n) { return T.get(); }"
            })
    void aWorkerRefusesToReadAnObjectThatOnlyTheClientHasFilled(String members) throws Throwable {
        Class<?> client = withObject(members);
        Class<?> worker = builds.reload(client);
        assertThat(run(sent(client), worker)).isEqualTo(0);

        client.getMethod("setUp").invoke(null);

        assertThatThrownBy(() -> run(sent(client), worker)).hasMessageContainingAll(".T,", "@ProcessLocal");
        worker.getMethod("setUp").invoke(null);
        assertThat(run(sent(client), worker)).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Map<Integer, Integer> T = new HashMap<>(); static void fill() { read(1); } static int read(int n) { if (!T.containsKey(n)) T.put(n, 7); return T.get(n); }",
                "static final int[][] T = new int[2][101]; static void fill() { read(1); } static int read(int n) { T[1][n] = 7; return T[1][n]; }",
                "static final byte[] T = new byte[8]; static void fill() { read(1); } static int read(int n) { new Random().nextBytes(T); return T.length - 1; }",
                "static class Ids { int last; int next() { return ++last; } } static final Ids T = new Ids(); static void fill() { T.next(); } static int read(int n) { return T.next() + 6; }",
                "static final Map<String, Thread> T = new HashMap<>(); static void fill() { T.put(\"a\", Thread.currentThread()); } static int read(int n) { return T.size() + 7; }",
                "static class Model { static final int[] T = load(); } static int[] load() { if (filled) System.setProperty(\"akkord.test.loaded\", \"yes\"); return new int[] {7}; } @ProcessLocal static boolean filled; static void fill() { filled = true; } static int read(int n) { return System.getProperty(\"akkord.test.loaded\") == null ? Model.T[0] : 0; }"
            })
    void cachesPoolsAndLazyTablesBelongToTheirProcess(String members) throws Throwable {
        Class<?> client = withObject(members);
        client.getMethod("setUp").invoke(null);

        assertThat(run(sent(client), builds.reload(client))).isEqualTo(7);
    }

    @Test
    void aNameIsRefusedAfterAStaticMapHasChanged() throws Exception {
        Class<?> shop = withObject(
                "static final Map<Integer, Integer> T = new HashMap<>(); static void fill() { T.merge(100, 7, Integer::sum); } static int read(int n) { return T.get(n); }");
        try (Session session = new InlineSession(shop.getClassLoader())) {
            shop.getMethod("setUp").invoke(null);
            assertThat(compute(session, shop, "task")).isEqualTo(7);
            assertThat(compute(session, shop, "task")).isEqualTo(7);

            shop.getMethod("setUp").invoke(null);

            assertThatThrownBy(() -> compute(session, shop, "task"))
                    .hasMessageContaining("the static field shop.Shop.T");
        }
    }

    @Test
    void aStaticObjectMayHaveAFieldOfAMissingClass() throws Throwable {
        Class<?> client = withObject(
                "static class Extra {} static class Client { int port; Extra extra; } static final Client T = new Client(); static void fill() {} static int read(int n) { return T.port + 7; }");
        Files.delete(Path.of(client.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .resolve("shop/Shop$Extra.class"));

        assertThat(run(sent(client), builds.reload(client))).isEqualTo(7);
    }

    private Class<?> withObject(String members) throws Exception {
        return builds.compile(directory, """
        public class Shop {
            %s
            public static void setUp() { fill(); }
            public static Operation1<Integer, Integer> operation() { return Shop::read; }
            public static Task<Integer> task() { return Task.call(operation(), 100); }
        }
        """.formatted(members));
    }

    @Test
    void theValueOfAStaticFieldDoesNotTravel() throws Exception {
        Class<?> client = shop(0, 0);
        client.getField("password").set(null, "open-sesame");
        PackedWriter row = new PackedWriter();

        TableCodec.write(row, sent(client));

        assertThat(new String(row.toBytes(), StandardCharsets.ISO_8859_1)).doesNotContain("sesame");
        assertThat(TableCodec.readOperation(new PackedReader(row.toBytes())).statics())
                .map(StaticValue::field)
                .containsExactly("shop.Shop.password", "shop.Shop.taxPercent");
    }
}
