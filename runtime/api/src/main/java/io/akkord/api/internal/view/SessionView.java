package io.akkord.api.internal.view;

import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.TaskLocals;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session whose graphs inherit a pool, a priority and a weight. The values are bound to the thread for the time of each call, so
 * they pass through any session that forwards or records calls.
 */
public final class SessionView implements InvocationHandler {
    /** @param parent the graph whose task makes the call */
    public record Context(Sharing chosen, Optional<GraphId> parent) {
        private static final Context NONE = new Context(Sharing.NONE, Optional.empty());

        private Context orElse(Context inner) {
            return new Context(chosen.orElse(inner.chosen), parent.or(inner::parent));
        }
    }

    private static final ScopedValue<Context> CURRENT = TaskLocals.newScopedValue();
    private static final Set<String> KEEPERS =
            Set.of("entity", "inTransaction", "withPool", "withPriority", "withWeight");

    private final Session inner;
    private final Context context;

    private SessionView(Session inner, Context context) {
        this.inner = inner;
        this.context = context;
    }

    public static Session of(Session inner, Sharing chosen) {
        return of(inner, new Context(chosen, Optional.empty()));
    }

    /** Returns a view whose graphs are children of the given one. */
    public static Session below(Session inner, GraphId parent) {
        return of(inner, new Context(Sharing.NONE, Optional.of(parent)));
    }

    private static Session of(Session inner, Context context) {
        return (Session) Proxy.newProxyInstance(
                Session.class.getClassLoader(),
                new Class<?>[] {Session.class, RuntimeSession.class},
                new SessionView(inner, context));
    }

    /** Returns the session itself unless it is a view. */
    public static Session unwrap(Session session) {
        return Proxy.isProxyClass(session.getClass()) && Proxy.getInvocationHandler(session) instanceof SessionView view
                ? unwrap(view.inner)
                : session;
    }

    /** Returns the values of the views that this thread's call has passed. The outermost view takes precedence. */
    public static Context current() {
        return Objects.requireNonNullElse(TaskLocals.valueOf(CURRENT), Context.NONE);
    }

    /** Whether the result of this default method keeps its session, so that a proxy must not forward the call. */
    public static boolean keepsSession(Method method) {
        return KEEPERS.contains(method.getName());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // a view equals only itself
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (keepsSession(method)) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        if (method.getName().equals("equals")) {
            return arguments != null && proxy == arguments[0];
        }
        if (method.getName().equals("unrecorded")) {
            return of(RuntimeSession.of(inner).unrecorded(), context);
        }
        try {
            return ScopedValue.where(CURRENT, current().orElse(context))
                    .call(() -> method.invoke(
                            method.getDeclaringClass() == RuntimeSession.class ? RuntimeSession.of(inner) : inner,
                            arguments));
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }
}
