package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.log.Logged;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class HiddenStateTest {

    private final ValueCodec codec =
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()).forGraph(Conventions.DEFAULT);

    static final class Level {
        static final Level HIGH = new Level("high");
        final String name;

        Level(String name) {
            this.name = name;
        }
    }

    static final class Nothing {
        static final Nothing INSTANCE = new Nothing();
    }

    static final class Node {
        private static final Node END = new Node();
        Node next = END;
        int number;
    }

    static final class Settings {
        static final Settings DEFAULT = new Settings();
        int size;
    }

    static final class Interned {
        private static final Map<String, Interned> ALL = new HashMap<>();
        String name = "";

        static Interned of(String name) {
            Interned made = new Interned();
            made.name = name;
            return ALL.computeIfAbsent(name, any -> made);
        }

        private Object readResolve() {
            return of(name);
        }
    }

    static final class Box {
        Level level;
        Interned interned;
    }

    static final class Words {
        int size;
        transient List<String> words = new ArrayList<>();

        private void writeObject(ObjectOutputStream out) {}
    }

    static final class Compared {
        int id;
        transient int part;
        transient String note;

        @Override
        public boolean equals(Object other) {
            return other instanceof Compared that && id == that.id && part == that.part;
        }

        @Override
        public int hashCode() {
            return id;
        }
    }

    static final class Hashed {
        int id;
        transient int hashCode;

        @Override
        public boolean equals(Object other) {
            return other instanceof Hashed that && id == that.id;
        }

        @Override
        public int hashCode() {
            return hashCode;
        }
    }

    static final class Link {
        static final Link ROOT = new Link();
        Link next = ROOT;
        String name = "";
    }

    static final class Job {
        public static final Job POISON = new Job();
        int number;
    }

    static final class Counted {
        int id;
        transient int visits;
        transient int cachedSum;
        final transient Object lock = new Object();

        @JsonIgnore
        transient String note;
    }

    static final class Inner {
        int id;
        transient boolean isOpen = true;
    }

    static final class Outer {
        Inner inner = new Inner();
    }

    static final class Untyped {
        Object any = 7L;
        transient List<String> seen = new ArrayList<>();
    }

    static final class Tags extends ArrayList<String> {}

    record Tagged(Tags tags) {}

    record Stacks(Map<String, Stack<String>> stacks) {}

    record Queues(Set<LinkedList<String>> queues) {}

    record Narrow(Map<String, LinkedList<String>> lists, EnumSet<TimeUnit> none, EnumMap<TimeUnit, String> empty) {}

    @SuppressWarnings("unchecked")
    private <T> T sent(T value) {
        return (T) codec.decode(codec.encode(value));
    }

    private void assertRefused(Object value, String... parts) {
        assertThatThrownBy(() -> codec.encode(value))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void aConstantArrivesAsItselfAndItsTwinDoesNot() {
        Box box = new Box();
        box.level = Level.HIGH;

        assertThat(sent(Level.HIGH)).isSameAs(Level.HIGH);
        assertThat(sent(box).level).isSameAs(Level.HIGH);
        assertThat(sent(Nothing.INSTANCE)).isSameAs(Nothing.INSTANCE);
        assertThat(sent(new Level("high"))).isNotSameAs(Level.HIGH);
    }

    @Test
    void aPrivateSentinelKeepsItsIdentityUnlessItsStateDiffers() {
        byte[] bytes = codec.encode(new Node());
        assertThat(((Node) codec.decode(bytes)).next).isSameAs(Node.END);

        Node.END.number++;
        assertThat(((Node) codec.decode(bytes)).next.number).isEqualTo(Node.END.number - 1);
    }

    @Test
    void aMutableObjectInAStaticFieldIsCopied() {
        assertThat(sent(Settings.DEFAULT)).isNotSameAs(Settings.DEFAULT);
    }

    @Test
    void aMutableConstantThatIsNotPrivateArrivesWithWhatTheProgramHasPutIntoIt() {
        Link.ROOT.name = "set by main";

        assertThat(Logged.during(() -> assertThat(sent(new Link()).next)
                        .isNotSameAs(Link.ROOT)
                        .hasFieldOrPropertyWithValue("name", "set by main")))
                .singleElement()
                .asString()
                .contains("Link.ROOT");
    }

    @Test
    void aMutableConstantThatIsCopiedIsWarnedOfOnce() {
        assertThat(Logged.during(() -> sent(new Job()))).isEmpty();
        assertThat(Logged.during(() -> sent(List.of(Job.POISON, Job.POISON))))
                .singleElement()
                .asString()
                .contains("Job.POISON", "==");
    }

    @Test
    void aTransientFieldThatDiffersFromItsCopyIsWarnedOfHoweverItsObjectIsStored() {
        Counted counted = new Counted();
        counted.cachedSum = 1;
        counted.note = "omitted";
        Outer outer = new Outer();
        Untyped untyped = new Untyped();
        List<Object> all = List.of(counted, outer, untyped);
        assertThat(Logged.during(() -> sent(all))).isEmpty();

        counted.visits = 1;
        outer.inner.isOpen = false;
        untyped.seen.add("lost");

        assertThat(Logged.during(() -> sent(List.of(all, all))))
                .extracting(warning -> warning.split(" ")[3])
                .containsExactly("visits", "isOpen", "seen");
    }

    @Test
    void readResolveChoosesTheInstance() {
        Box box = new Box();
        box.interned = Interned.of("a");

        assertThat(sent(box).interned).isSameAs(Interned.of("a"));
        assertThat(sent(Interned.of("b"))).isSameAs(Interned.of("b"));
        assertThat(sent(Interned.of("c"))).isSameAs(Interned.of("c"));
    }

    @Test
    void transientStateThatTheClassWritesItselfIsRefused() {
        Words words = new Words();
        assertThat(sent(words).words).isEmpty();

        words.words.add("lost");
        assertRefused(words, Words.class.getName(), "transient field words", "TypeCodec");
    }

    @Test
    void aTransientFieldIsOmittedUnlessEqualsDependsOnIt() {
        Compared value = new Compared();
        value.note = "omitted";
        assertThat(sent(value).note).isNull();

        value.part = 1;
        assertRefused(value, "transient field part");
    }

    @Test
    void aHashThatTheCopyWouldNotComputeAgainIsRefused() {
        Hashed value = new Hashed();
        value.hashCode = 7;

        assertRefused(value, "transient field hashCode");
    }

    @Test
    void aCollectionThatWouldNotFitItsDeclaredTypeIsRefused() {
        assertRefused(new Tagged(new Tags()), ".tags", Tags.class.getName(), "declare it as List");
        assertRefused(new Stacks(Map.of("a", new Stack<>())), ".stacks", "java.util.Stack");
        assertRefused(new Queues(Set.of(new LinkedList<>())), ".queues", "java.util.LinkedList");
    }

    @Test
    void nestedAndEmptyCollectionsGetTheirDeclaredClasses() {
        Narrow value = new Narrow(
                Map.of("a", new LinkedList<>(List.of("b"))),
                EnumSet.noneOf(TimeUnit.class),
                new EnumMap<>(TimeUnit.class));

        assertThat(sent(value)).isEqualTo(value);
        assertThat(sent(value).lists().get("a").getFirst()).isEqualTo("b");
    }

    @Test
    void aPatternWithAFlagInItsMiddleIsWarnedOf() {
        Pattern given = Pattern.compile("a(?i)b");

        assertThat(Logged.during(() -> sent(Pattern.compile("(?i)a(?-i:b)")))).isEmpty();
        assertThat(Logged.during(() -> sent(given))).singleElement().asString().contains("a(?i)b");
        assertThat(sent(given).matcher("Ab").matches())
                .isNotEqualTo(given.matcher("Ab").matches());
    }
}
