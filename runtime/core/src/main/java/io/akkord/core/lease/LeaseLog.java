package io.akkord.core.lease;

/** Receives what operators should know about registrations. By default it is dropped. */
public interface LeaseLog {
    default void info(String message) {}

    default void warn(String message) {}
}
