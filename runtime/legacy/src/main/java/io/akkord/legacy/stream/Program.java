package io.akkord.legacy.stream;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.internal.plan.Rules;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All that a stream does. */
public record Program(List<Branch> branches, Sink<Object> sink, Rules rules) {

    /** Their places in this list name them. */
    public List<Source> sources() {
        return heads().flatMap(head -> head instanceof Head.Read read ? Stream.of(read.source()) : Stream.empty())
                .toList();
    }

    public boolean refusesLate() {
        return operators().anyMatch(Operator::refusesLate);
    }

    /** For people. Offsets and state fit all programs that say the same. */
    public String shape() {
        boolean hasState = heads().anyMatch(KeyedHead.class::isInstance);
        return branches.stream().map(Program::shapeOf).collect(Collectors.joining(", "))
                + (hasState ? " in " + rules.lanes() + " lanes" : "");
    }

    private Stream<Operator> operators() {
        return heads().flatMap(head -> head instanceof KeyedHead keyed ? Stream.of(keyed.operator()) : Stream.empty());
    }

    private Stream<Head> heads() {
        return branches.stream().flatMap(Program::headsOf);
    }

    /** Returns the heads that feed a branch, depth first and from left to right, and then its own. */
    private static Stream<Head> headsOf(Branch branch) {
        Stream<Head> before = branch.head() instanceof KeyedHead keyed
                ? keyed.inputs().stream().flatMap(input -> headsOf(input.branch()))
                : Stream.empty();
        return Stream.concat(before, Stream.of(branch.head()));
    }

    private static String shapeOf(Branch branch) {
        if (branch.head() instanceof KeyedHead keyed) {
            return keyed.inputs().stream()
                    .map(input -> shapeOf(input.branch()))
                    .collect(Collectors.joining(", ", keyed.operator().shape() + " of (", ")"));
        }
        return ((Head.Read) branch.head()).source().name();
    }
}
