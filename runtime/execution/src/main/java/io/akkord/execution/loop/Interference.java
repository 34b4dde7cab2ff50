package io.akkord.execution.loop;

import java.io.IOException;

/** Sees the accesses that the processes of a loop make to stores, files and sinks, and may disturb them. */
public interface Interference {
    Interference NONE = new Interference() {};

    /** Called before an access. An exception means that the access does not happen. */
    default void before(LoopProcess process, String resource, String action, boolean isWrite) throws IOException {}

    /** Called after a write has happened. An exception means that its answer is lost. */
    default void afterWrite(LoopProcess process, String resource, String action) throws IOException {}

    /** Called in a method's fiber before it makes a call through its session. */
    default void beforeCall() {}

    /** Called after the virtual wall clock has jumped. */
    default void timeSkipped() {}
}
