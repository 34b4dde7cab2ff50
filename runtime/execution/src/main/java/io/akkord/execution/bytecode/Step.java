package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.CallSite;
import io.akkord.execution.bytecode.ClassFile.Member;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An instruction, without the differences between its encodings. Stack effects are counted in words, of which a
 * {@code long} and a {@code double} have two. A target is the number of a step in its method.
 */
sealed interface Step {

    default int pops() {
        return 0;
    }

    default int pushes() {
        return 0;
    }

    /** Where it may jump. */
    default Collection<Integer> targets() {
        return List.of();
    }

    /** Whether the following step may run next. */
    default boolean continues() {
        return true;
    }

    /** Whether it uses this field or method. */
    default boolean uses(String owner, String name) {
        return this instanceof Access access && access.member().is(owner, name);
    }

    /** Pushes a string, the bits of a number, or a {@link Special}. */
    record Constant(Object value, int pushes) implements Step {
        static final Constant ZERO = new Constant(0, 1);
        static final Constant NULL = new Constant(Special.NULL, 1);

        enum Special {
            NULL
        }
    }

    record Load(int local, int pushes) implements Step {}

    record Store(int local, int pops) implements Step {}

    record Increment(int local, int amount) implements Step {}

    /** Pops words and pushes some of them again, which it numbers from the deepest one. */
    record Shuffle(int pops, List<Integer> order) implements Step {
        static final Step NOTHING = new Shuffle(0, List.of());

        @Override
        public int pushes() {
            return order.size();
        }
    }

    record Jump(int target) implements Step {
        @Override
        public Collection<Integer> targets() {
            return List.of(target);
        }

        @Override
        public boolean continues() {
            return false;
        }
    }

    /**
     * Compares two words, or one word with a constant.
     *
     * @param negated whether it jumps if the test fails
     */
    record Branch(String test, List<Constant> against, boolean negated, int target) implements Step {
        @Override
        public int pops() {
            return 2 - against.size();
        }

        @Override
        public Collection<Integer> targets() {
            return List.of(target);
        }
    }

    /** The keys of its cases are numbers or names of enum constants. It has no case that leads to the default. */
    record Switch(SortedMap<String, Integer> cases, int otherwise) implements Step {
        public Switch {
            cases = new TreeMap<>(cases);
            cases.values().removeIf(target -> target == otherwise);
        }

        @Override
        public int pops() {
            return 1;
        }

        @Override
        public Collection<Integer> targets() {
            return Stream.concat(cases.values().stream(), Stream.of(otherwise)).toList();
        }

        @Override
        public boolean continues() {
            return false;
        }
    }

    /** Returns or throws. */
    record Exit(boolean isThrow, int pops) implements Step {
        @Override
        public boolean continues() {
            return false;
        }
    }

    /** Uses a field or calls a method. */
    record Access(String how, Member member, int pops, int pushes) implements Step {
        static Access ofStatic(String owner, String name, String descriptor) {
            return new Access(
                    "static",
                    new Member(owner, name, descriptor),
                    Descriptors.argumentWords(descriptor),
                    Descriptors.resultWords(descriptor));
        }
    }

    record Dynamic(CallSite site, int pops, int pushes) implements Step {}

    /** Loads a constant of the pool that has to be resolved, such as a class. */
    record Resolve(PoolEntry constant, int pushes) implements Step {}

    /** Any other instruction, which its text describes completely. */
    record Compute(String text, int pops, int pushes, boolean mayThrow) implements Step {}
}
