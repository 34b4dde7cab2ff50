package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.Declaration;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.operation.StepSearch.Found;
import io.akkord.execution.operation.StepSearch.Site;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Refuses a pure function or a workflow method that calls a step, which would let the step be merged or repeated. Users write such
 * lambdas, and compilers generate them for some method references.
 */
final class StepCalls {

    /** Where a pure function is used, with the words that explain a refusal there. */
    enum Use {
        TASK(
                "a combinator such as reduce or flatMap, which is not an effect; give the step a task of its own with Task.call or map",
                "its task is not an effect and could be merged or run again. Give the step a task of its own, with a method"
                        + " reference and exactly its parameters, or call it in a task that is marked with effect()"),
        COLLECTION(
                "a collection or a stream, which may run it again; give the step a task of its own with Task.call, or call it"
                        + " in Sink.calling",
                "it is the function of a collection or a stream, which may run it again. Give the step a task of its own with"
                        + " Task.call, or call it in Sink.calling");

        private final String ifStep;
        private final String ifCaller;

        Use(String ifStep, String ifCaller) {
            this.ifStep = ifStep;
            this.ifCaller = ifCaller;
        }
    }

    private StepCalls() {}

    /** @param owner the class that holds the code of the operation */
    static void refuse(Operation operation, OperationSpec spec, Class<?> owner, Use use) {
        Optional<Declaration> itself = Declaration.of(operation).filter(declared -> !declared.isWorkflow());
        if (itself.isPresent()) {
            throw new OperationRefusedException("the " + itself.get() + " is the function of " + use.ifStep);
        }
        SerializedLambda lambda = LambdaSource.of(operation).describe(operation);
        Site function = lambda == null
                ? new Site(declaringApply(operation.getClass()), "apply")
                : new Site(owner, lambda.getImplMethodName() + lambda.getImplMethodSignature());
        Found found = StepSearch.from(function)
                .or(() -> lambda == null ? Optional.empty() : stepInCapturedReferences(lambda))
                .orElse(null);
        if (found != null) {
            throw new OperationRefusedException("operation " + spec.displayName() + " calls the "
                    + found.step().orElseThrow()
                    + (found.caller().equals(function)
                            ? " directly"
                            : " in " + found.caller().shown())
                    + ", but " + use.ifCaller + hints(found));
        }
    }

    /** Returns why a replay of a workflow method would repeat something that it has done. */
    static Optional<String> refusalOf(Declaration workflow, Method method) {
        Site site = new Site(method.getDeclaringClass(), method.getName() + Declaration.descriptorOf(method));
        return StepSearch.fromWorkflow(site).map(found -> {
            String place =
                    found.caller().equals(site) ? "" : " in " + found.caller().shown();
            return found.step()
                    .map(step -> "the " + workflow + " calls the " + step + " as an ordinary method" + place
                            + ", so each replay would run it again. Write Session.current().compute(Task.call("
                            + found.callee().asReference() + ", ...)), or Task.run if it returns nothing"
                            + (found.callee().asReference().startsWith("object::")
                                    ? ". The object must be a bean, or be registered with LocalOptions.withInstance"
                                    : "")
                            + hints(found))
                    .orElseGet(() -> "the " + workflow + " calls "
                            + found.callee().type().getSimpleName() + "."
                            + found.callee().method() + place + ". "
                            + UnrecordedCallError.SHARED_OBJECTS);
        });
    }

    private static String hints(Found found) {
        return (found.isInlined() ? ". A step must not be an inline function" : "")
                + found.named()
                        .map(named -> ". The call names " + named.shown() + ", which "
                                + found.callee().shown()
                                + " implements. If that is never the target, call the method through"
                                + " the class that you use. Otherwise put the annotation on " + named.shown())
                        .orElse("");
    }

    /** An enum constant may have a body of its own, and a record may inherit its method from an interface. */
    private static Class<?> declaringApply(Class<?> type) {
        try {
            return Declaration.methodsOf(type)
                    .filter(method -> method.getName().equals("apply") && !Modifier.isAbstract(method.getModifiers()))
                    .findFirst()
                    .<Class<?>>map(Method::getDeclaringClass)
                    .orElse(type);
        } catch (LinkageError optionalDependency) {
            return type;
        }
    }

    /** Kotlin wraps a function reference that was kept in a variable in a lambda that captures it. */
    private static Optional<Found> stepInCapturedReferences(SerializedLambda lambda) {
        return IntStream.range(0, lambda.getCapturedArgCount())
                .mapToObj(lambda::getCapturedArg)
                .filter(captured -> captured != null && KotlinClasses.isFunctionReference(captured.getClass()))
                .flatMap(reference -> StepSearch.from(new Site(reference.getClass(), "invoke")).stream())
                .findFirst();
    }
}
