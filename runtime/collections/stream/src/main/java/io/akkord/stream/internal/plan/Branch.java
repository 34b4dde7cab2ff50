package io.akkord.stream.internal.plan;

import java.util.List;
import java.util.stream.Stream;

/** What one task does with its share of a batch. */
public record Branch(Head head, List<Step> steps) {

    public Branch then(Step step) {
        return new Branch(head, Stream.concat(steps.stream(), Stream.of(step)).toList());
    }

    /** Whether it can carry several results of one window, of which each replaces the earlier ones. */
    public boolean repeatsResults() {
        return head instanceof Head.Operate keyed
                && keyed.operator()
                        .repeatsResults(keyed.inputs().stream()
                                .anyMatch(input -> input.branch().repeatsResults()));
    }

    /** Whether its records stem from such results, even through a function that may have dealt with them. */
    public boolean followsRepeatedResults() {
        return head instanceof Head.Operate keyed
                && (keyed.operator().repeatsResults(false)
                        || keyed.inputs().stream().map(Head.Input::branch).anyMatch(Branch::followsRepeatedResults));
    }

    /** The names of those that its steps look into. */
    public List<String> tables() {
        return steps.stream()
                .flatMap(step -> step instanceof Step.Lookup lookup ? Stream.of(lookup.table()) : Stream.empty())
                .toList();
    }
}
