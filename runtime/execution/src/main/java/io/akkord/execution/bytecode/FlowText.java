package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ValueFlow.Merge;
import io.akkord.execution.bytecode.ValueFlow.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Writes the nodes of a {@link ValueFlow}, and then the merges that they depend on, numbered by their first use. */
final class FlowText {

    private final StringBuilder text = new StringBuilder();
    private final List<Merge> merges = new ArrayList<>();
    private final Map<Merge, Integer> numbers = new HashMap<>();

    private FlowText() {}

    static String of(List<Node> nodes, Function<Step, String> names) {
        FlowText out = new FlowText();
        for (Node node : nodes) {
            out.text.append('\n');
            out.write(names.apply(node.step()));
            node.operands().forEach(out::write);
            node.edges()
                    .forEach(edge -> out.text
                            .append(" >")
                            .append(edge.node())
                            .append(':')
                            .append(edge.label()));
        }
        for (int i = 0; i < out.merges.size(); i++) {
            Merge merge = out.merges.get(i);
            out.text.append("\nmerge at ").append(merge.node());
            nodes.get(merge.node()).arrivals().forEach(frame -> out.write(frame.get(merge.word())));
        }
        return out.text.toString();
    }

    private void write(Object value) {
        text.append(' ');
        switch (value) {
            case Merge merge -> {
                if (numbers.putIfAbsent(merge, merges.size()) == null) {
                    merges.add(merge);
                }
                text.append('m').append(numbers.get(merge));
            }
            case ValueFlow.Result result -> text.append('r').append(result.node());
            case ValueFlow.Argument argument -> text.append('a').append(argument.local());
            case String string -> text.append(string.length()).append(':').append(string);
            case null, default -> text.append(value);
        }
    }
}
