package io.akkord.execution.check;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.execution.call.OutputNames;
import io.akkord.execution.call.Unwinding;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Stands for all that lies outside of the checked graph. It gives out handles, which is all that a replay needs to wait for other graphs.
 * A question gets a failed stage, because many callers ignore the answer. Everything else ends the replay.
 */
final class AbsentCluster {

    private final Function<String, Unwinding> end;
    private boolean hasRefusedQuestion;

    /** @param end is given the name of the method that needs the cluster */
    AbsentCluster(Function<String, Unwinding> end) {
        this.end = end;
    }

    Session session() {
        return (Session) proxy(Session.class);
    }

    boolean hasRefusedQuestion() {
        return hasRefusedQuestion;
    }

    private Object proxy(Class<?>... types) {
        return Proxy.newProxyInstance(
                AbsentCluster.class.getClassLoader(), types, (proxy, method, arguments) -> answer(method));
    }

    private Object answer(Method method) {
        if (method.getName().equals("attach")) {
            return proxy(GraphHandle.class, OutputNames.class);
        }
        if (method.getName().equals("status")) {
            hasRefusedQuestion = true;
            return CompletableFuture.failedStage(new AkkordException("a replay check has no cluster"));
        }
        throw end.apply(method.getDeclaringClass().getSimpleName() + "." + method.getName());
    }
}
