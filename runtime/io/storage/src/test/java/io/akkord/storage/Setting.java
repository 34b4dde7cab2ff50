package io.akkord.storage;

/** A variable of this process, for the time of a block. */
record Setting(String name, String before) implements AutoCloseable {
    static Setting of(String name, Object value) {
        return new Setting(name, System.setProperty(name, value.toString()));
    }

    static Setting noRetries() {
        return of("AKKORD_STORAGE_RETRY_SECONDS", 0);
    }

    @Override
    public void close() {
        if (before == null) {
            System.clearProperty(name);
        } else {
            System.setProperty(name, before);
        }
    }
}
