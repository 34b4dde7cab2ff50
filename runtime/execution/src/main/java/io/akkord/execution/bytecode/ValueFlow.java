package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.Step.Constant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Turns a method into static single assignment form. Steps that only move values or jump disappear, and with them the
 * numbers of local variables and the order of blocks. Each other step becomes a node that names the origins of its operands.
 *
 * <p>The method is executed symbolically, breadth first. A node assumes that each word of its frame has the value with which
 * it was first reached. If another way brings a different value, that word becomes a {@link Merge} (a phi function) and the
 * execution begins again. The last pass has thus checked all of its assumptions. A pass costs the number of steps times the
 * size of a frame, and usual methods need fewer than five.
 */
final class ValueFlow {

    /** A value that the method was called with. */
    record Argument(int local) {}

    /** What a node has last produced or thrown. */
    record Result(int node) {}

    /** A word of the frame whose value depends on the way by which a node was reached. */
    record Merge(int node, int word) {}

    /** A way to the node with this number. The label is the caught class, or empty. */
    record Edge(String label, int node) {}

    /**
     * A step that does something. Its values are of the classes above, or those of a {@link Constant}.
     *
     * @param arrivals the frames with which it is reached, in the order of the edges that lead here
     */
    record Node(int position, Step step, List<Object> operands, List<Edge> edges, List<List<Object>> arrivals) {}

    private static final int MOST_PASSES = 100;

    private final Steps steps;
    private final int locals;

    /** The merged words by position, which last from pass to pass. */
    private final Map<Integer, BitSet> merged;

    private final List<Node> nodes = new ArrayList<>();
    private final Map<Integer, Integer> numbers = new HashMap<>();
    private boolean isRefuted;

    private ValueFlow(Steps steps, int locals, Map<Integer, BitSet> merged) {
        this.steps = steps;
        this.locals = locals;
        this.merged = merged;
    }

    /** Returns the nodes in the order in which they were reached. */
    static List<Node> of(Steps steps, int locals) {
        Map<Integer, BitSet> merged = new HashMap<>();
        for (int pass = 0; pass < MOST_PASSES; pass++) {
            ValueFlow flow = new ValueFlow(steps, locals, merged);
            flow.follow(
                    0,
                    IntStream.range(0, locals).<Object>mapToObj(Argument::new).toList());
            for (int number = 0; number < flow.nodes.size(); number++) {
                flow.execute(number);
            }
            if (!flow.isRefuted) {
                return flow.nodes;
            }
        }
        throw new UnusualCodeException();
    }

    /** Moves values until a node is reached, and returns its number. A frame has the local variables and then the stack. */
    private int follow(int start, List<Object> before) {
        List<Object> frame = new ArrayList<>(before);
        int position = start;
        for (int left = 4 * steps.size(); left > 0; left--) {
            Step step = steps.at(position);
            if (step instanceof Step.Jump jump) {
                position = Steps.positionOf(jump.target());
            } else if (step instanceof Step.Switch choice && frame.getLast() instanceof Integer key) {
                // javac translates a switch over strings into two switches, of which the first sets a constant.
                pop(frame, 1);
                position = Steps.positionOf(choice.cases().getOrDefault(key.toString(), choice.otherwise()));
            } else if (move(step, frame)) {
                position++;
            } else {
                return arrive(position, frame);
            }
        }
        throw new UnusualCodeException();
    }

    private boolean move(Step step, List<Object> frame) {
        switch (step) {
            case Constant constant -> push(frame, constant.value(), constant.pushes());
            case Step.Load load -> frame.addAll(List.copyOf(frame.subList(load.local(), load.local() + load.pushes())));
            case Step.Store store -> {
                List<Object> words = pop(frame, store.pops());
                IntStream.range(0, words.size()).forEach(word -> frame.set(store.local() + word, words.get(word)));
            }
            case Step.Shuffle shuffle -> {
                List<Object> words = pop(frame, shuffle.pops());
                shuffle.order().forEach(word -> frame.add(words.get(word)));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Each way to a return gets a node of its own, because one compiler shares a return that another repeats. */
    private int arrive(int position, List<Object> frame) {
        Step step = steps.at(position);
        Integer known = numbers.get(position);
        if (known == null || (step instanceof Step.Exit exit && !exit.isThrow())) {
            numbers.put(position, nodes.size());
            nodes.add(new Node(position, step, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(List.of(frame))));
            return nodes.size() - 1;
        }
        List<List<Object>> arrivals = nodes.get(known).arrivals();
        List<Object> first = arrivals.getFirst();
        if (first.size() != frame.size()) {
            throw new UnusualCodeException();
        }
        BitSet words = merged.computeIfAbsent(position, isNew -> new BitSet());
        for (int word = 0; word < frame.size(); word++) {
            if (!words.get(word) && !first.get(word).equals(frame.get(word))) {
                words.set(word);
                isRefuted = true;
            }
        }
        arrivals.add(frame);
        return known;
    }

    private void execute(int number) {
        Node node = nodes.get(number);
        Step step = node.step();
        List<Object> frame = new ArrayList<>(node.arrivals().getFirst());
        merged.getOrDefault(node.position(), new BitSet()).stream()
                .forEach(word -> frame.set(word, new Merge(number, word)));
        node.operands().addAll(pop(frame, step.pops()));
        push(frame, new Result(number), step.pushes());
        if (step instanceof Step.Increment increment) {
            node.operands().addAll(List.of(frame.set(increment.local(), new Result(number)), increment.amount()));
        } else if (step instanceof Step.Branch branch) {
            branch.against().forEach(constant -> node.operands().add(constant.value()));
        }
        successors(node).forEach(position -> node.edges().add(new Edge("", follow(position, frame))));
        if (mayThrow(step)) {
            List<Object> caught = new ArrayList<>(frame.subList(0, locals));
            caught.add(new Result(number));
            steps.handlersAt(node.position())
                    .forEach(handler -> node.edges()
                            .add(new Edge(handler.type(), follow(Steps.positionOf(handler.target()), caught))));
        }
    }

    /** A branch has the successor for a test that holds first, whichever way it jumps. */
    private static List<Integer> successors(Node node) {
        List<Integer> positions = new ArrayList<>();
        node.step().targets().forEach(target -> positions.add(Steps.positionOf(target)));
        if (node.step().continues()) {
            boolean isFirst = node.step() instanceof Step.Branch branch && branch.negated();
            positions.add(isFirst ? 0 : positions.size(), node.position() + 1);
        }
        return positions;
    }

    private static boolean mayThrow(Step step) {
        return step instanceof Step.Access
                || step instanceof Step.Dynamic
                || step instanceof Step.Resolve
                || (step instanceof Step.Compute compute && compute.mayThrow())
                || (step instanceof Step.Exit exit && exit.isThrow());
    }

    private List<Object> pop(List<Object> frame, int words) {
        if (frame.size() - words < locals) {
            throw new UnusualCodeException();
        }
        List<Object> top = frame.subList(frame.size() - words, frame.size());
        List<Object> popped = List.copyOf(top);
        top.clear();
        return popped;
    }

    private static void push(List<Object> frame, Object value, int words) {
        IntStream.range(0, words).forEach(word -> frame.add(value));
    }
}
