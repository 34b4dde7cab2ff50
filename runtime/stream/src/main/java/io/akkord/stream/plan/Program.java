package io.akkord.stream.plan;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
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
        return heads().anyMatch(head ->
                head instanceof Head.Keyed keyed && keyed.operator().refusesLate());
    }

    /** For people. Offsets and state fit all programs that say the same. */
    public String shape() {
        boolean hasState = heads().anyMatch(Head.Keyed.class::isInstance);
        return branches.stream().map(Branch::shape).collect(Collectors.joining(", "))
                + (hasState ? " in " + rules.lanes() + " lanes" : "");
    }

    private Stream<Head> heads() {
        return branches.stream().flatMap(Branch::heads);
    }
}
