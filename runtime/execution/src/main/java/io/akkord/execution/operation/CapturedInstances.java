package io.akkord.execution.operation;

import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.instance.InstanceUnavailableException;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.value.type.Notices;
import java.lang.invoke.SerializedLambda;
import org.jspecify.annotations.Nullable;

/**
 * The rules for instances that a lambda or a method reference has captured. A method is called through the instance's proxy wherever
 * Java could do that, so that transactions and other advice apply. The body of a lambda and a private method need the object's
 * fields, which only the proxy's target has.
 */
final class CapturedInstances {
    private CapturedInstances() {}

    /** The name of a captured argument; null if it is no instance. */
    static @Nullable String nameOf(ProgramInstances instances, SerializedLambda lambda, int position, String shown) {
        Object argument = lambda.getCapturedArg(position);
        String name = argument == null ? null : instances.nameOf(argument);
        if (name != null
                && !(position == 0 && ReceiverCheck.hasReceiver(lambda))
                && instances.isBehindProxy(argument)) {
            throw new OperationRefusedException(shown + " has captured the object behind the proxy of the bean \""
                    + name + "\"; use a reference to one of its methods, or capture the bean that was injected");
        }
        if (name == null && argument != null) {
            instances.objectionToCopy(argument).ifPresent(objection -> {
                throw new OperationRefusedException(shown + " " + objection);
            });
        }
        return name;
    }

    /**
     * The object for a parameter of an operation.
     *
     * @param needsTarget whether the parameter is the receiver of a method that a proxy cannot intercept
     * @throws InstanceUnavailableException if the instance is not ready, or is of another class by now
     * @throws OperationRefusedException if the call would bypass the instance's proxy
     */
    @SuppressWarnings("ReferenceEquality")
    static Object find(
            ProgramInstances instances, String name, Class<?> declared, boolean needsTarget, OperationSpec operation) {
        Object exposed = instances.get(name);
        Object chosen = needsTarget ? instances.target(exposed) : exposed;
        if (declared.isInstance(chosen)) {
            if (chosen != exposed) {
                warnOfBypass(declared, name, operation);
            }
            return chosen;
        }
        if (declared.isInstance(instances.target(exposed))) {
            throw new OperationRefusedException("the proxy of the bean \"" + name + "\" is not a " + declared.getName()
                    + ", so the call would bypass it; refer to the method through an interface of the bean");
        }
        throw new InstanceUnavailableException(
                "the bean or instance \"" + name + "\" is a "
                        + exposed.getClass().getName() + " on this worker, and the operation needs a "
                        + declared.getName(),
                null);
    }

    /** This is no error, because the code may need none of the advice, and releases run it. */
    private static void warnOfBypass(Class<?> type, String bean, OperationSpec operation) {
        Notices.once(
                type,
                operation.methodName(),
                () -> "The operation " + operation.displayName()
                        + " runs behind the proxy of the bean \"" + bean + "\", because it is "
                        + (operation.lambda() ? "a lambda that uses `this`" : "a private or final method")
                        + ". @Transactional and other advice apply neither to it nor to the methods of this bean that it calls."
                        + " Refer to a method that is neither private nor final, as in this::method.");
    }
}
