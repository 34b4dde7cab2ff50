package io.akkord.jdbc;

/** Makes the driver's class loader that of the thread, until it is closed. Tools load drivers apart from their own classes. */
final class DriverLoader implements AutoCloseable {
    private final ClassLoader before = Thread.currentThread().getContextClassLoader();

    DriverLoader() {
        Thread.currentThread().setContextClassLoader(DriverLoader.class.getClassLoader());
    }

    @Override
    public void close() {
        Thread.currentThread().setContextClassLoader(before);
    }
}
