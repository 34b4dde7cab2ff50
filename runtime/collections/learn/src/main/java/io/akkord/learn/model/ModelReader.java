package io.akkord.learn.model;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import java.io.IOException;

/** Gives back what was put into a {@link ModelWriter}. What is missing or does not fit is a {@link io.akkord.learn.data.LearnException}. */
public interface ModelReader {

    Layout layout();

    Target target();

    <T> T setting(String name, Class<T> type);

    byte[] file(String name) throws IOException;

    /** @param shape what it must have; -1 for an axis of any length */
    double[] array(String name, int... shape) throws IOException;

    /** Says whether a setting was written. Models of earlier releases lack the newer ones. */
    default boolean has(String setting) {
        return false;
    }
}
