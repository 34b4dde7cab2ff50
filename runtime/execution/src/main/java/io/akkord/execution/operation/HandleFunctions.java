package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Operation4;
import io.akkord.api.Operation5;
import io.akkord.api.Operation6;
import io.akkord.api.Operation7;
import io.akkord.api.Operation8;
import java.lang.invoke.MethodHandle;

/** Method handles behind the interfaces of the api. Those of one and two arguments are called for each record, and make no array. */
final class HandleFunctions {
    private HandleFunctions() {}

    /** @param handle takes and returns objects */
    static Operation of(MethodHandle handle) {
        int arity = handle.type().parameterCount();
        MethodHandle spreading = handle.asSpreader(Object[].class, arity);
        return switch (arity) {
            case 0 -> (Operation0<?>) () -> call(spreading);
            case 1 -> (Operation1<?, ?>) (a) -> callOne(handle, a);
            case 2 -> (Operation2<?, ?, ?>) (a, b) -> callTwo(handle, a, b);
            case 3 -> (Operation3<?, ?, ?, ?>) (a, b, c) -> call(spreading, a, b, c);
            case 4 -> (Operation4<?, ?, ?, ?, ?>) (a, b, c, d) -> call(spreading, a, b, c, d);
            case 5 -> (Operation5<?, ?, ?, ?, ?, ?>) (a, b, c, d, e) -> call(spreading, a, b, c, d, e);
            case 6 -> (Operation6<?, ?, ?, ?, ?, ?, ?>) (a, b, c, d, e, f) -> call(spreading, a, b, c, d, e, f);
            case 7 ->
                (Operation7<?, ?, ?, ?, ?, ?, ?, ?>) (a, b, c, d, e, f, g) -> call(spreading, a, b, c, d, e, f, g);
            case 8 ->
                (Operation8<?, ?, ?, ?, ?, ?, ?, ?, ?>)
                        (a, b, c, d, e, f, g, h) -> call(spreading, a, b, c, d, e, f, g, h);
            default -> throw new IllegalArgumentException("no operation has " + arity + " parameters");
        };
    }

    private static Object callOne(MethodHandle handle, Object a) throws Exception {
        try {
            return (Object) handle.invokeExact(a);
        } catch (Throwable thrown) {
            throw asException(thrown);
        }
    }

    private static Object callTwo(MethodHandle handle, Object a, Object b) throws Exception {
        try {
            return (Object) handle.invokeExact(a, b);
        } catch (Throwable thrown) {
            throw asException(thrown);
        }
    }

    private static Object call(MethodHandle spreading, Object... arguments) throws Exception {
        try {
            return (Object) spreading.invokeExact(arguments);
        } catch (Throwable thrown) {
            throw asException(thrown);
        }
    }

    private static Exception asException(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof Exception exception ? exception : new Exception(thrown);
    }
}
