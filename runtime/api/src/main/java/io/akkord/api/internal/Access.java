package io.akkord.api.internal;

import java.lang.reflect.Constructor;

/**
 * Lets Akkord's other packages call package-private members of the API, as {@code SharedSecrets} does in the JDK. An internal
 * interface declares the calls, and a package-private class {@code Internals} in the API package implements them.
 */
public final class Access {

    private Access() {}

    /** Returns the {@code Internals} in the package of an API class. */
    public static <T> T to(Class<?> api, Class<T> calls) {
        try {
            Constructor<?> internals = Class.forName(api.getPackageName() + ".Internals", true, api.getClassLoader())
                    .getDeclaredConstructor();
            internals.setAccessible(true);
            return calls.cast(internals.newInstance());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the jar of " + api.getName() + " is incomplete", e);
        }
    }
}
