package io.akkord.execution.bytecode;

import io.akkord.execution.bytecode.ClassFile.Call;
import io.akkord.execution.bytecode.ValueFlow.Node;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * A call to which a method may pass a value, or a lambda that may capture it. Values are traced through local variables,
 * branches and casts, but not through fields, arrays or results.
 *
 * @param local the variable in which the called method gets the value
 */
public record Handover(Call call, int local, boolean isReceiver) {

    private static final String CHECKCAST = "192 ";

    /** @param method the name and descriptor of the method that gets the argument in that local variable */
    public static List<Handover> ofArgument(ClassFile file, String method, int local) {
        return find(file, method, (_, value) -> value.equals(new ValueFlow.Argument(local)));
    }

    /** @param creation the call that stands for a serializable lambda or method reference */
    public static List<Handover> ofLambda(ClassFile file, Call creation) {
        return find(
                file,
                creation.caller(),
                (nodes, value) -> value instanceof ValueFlow.Result(int node)
                        && callOf(creation.caller(), nodes.get(node).step()).equals(Optional.of(creation)));
    }

    private static List<Handover> find(ClassFile file, String method, BiPredicate<List<Node>, Object> isSource) {
        List<Node> nodes = nodesOf(file, method);
        List<Handover> found = new ArrayList<>();
        for (Node node : nodes) {
            callOf(method, node.step()).ifPresent(call -> {
                for (int word = 0; word < node.operands().size(); word++) {
                    Set<Object> origins = new HashSet<>();
                    addOrigins(nodes, node.operands().get(word), origins);
                    if (origins.stream().anyMatch(origin -> isSource.test(nodes, origin))) {
                        found.add(new Handover(call, word, word == 0 && !isStatic(node.step())));
                    }
                }
            });
        }
        return found;
    }

    private static List<Node> nodesOf(ClassFile file, String method) {
        try {
            return file.methods().stream()
                    .filter(each -> method.equals(each.signature()))
                    .findFirst()
                    .map(each -> ValueFlow.of(StepReader.read(each), each.code().maxLocals()))
                    .orElse(List.of());
        } catch (UnusualCodeException _) {
            return List.of();
        }
    }

    private static Optional<Call> callOf(String caller, Step step) {
        return switch (step) {
            case Step.Dynamic dynamic -> dynamic.site().asCall(caller);
            case Step.Access access
            when access.member().descriptor().startsWith("(") ->
                Optional.of(access.member().calledBy(caller, ""));
            default -> Optional.empty();
        };
    }

    private static boolean isStatic(Step step) {
        return step instanceof Step.Access access && access.how().equals("static");
    }

    private static void addOrigins(List<Node> nodes, Object value, Set<Object> origins) {
        if (!origins.add(value)) {
            return;
        }
        if (value instanceof ValueFlow.Merge(int node, int word)) {
            nodes.get(node).arrivals().forEach(frame -> addOrigins(nodes, frame.get(word), origins));
        } else if (value instanceof ValueFlow.Result(int node)
                && nodes.get(node).step() instanceof Step.Compute compute
                && compute.text().startsWith(CHECKCAST)) {
            addOrigins(nodes, nodes.get(node).operands().getFirst(), origins);
        }
    }
}
