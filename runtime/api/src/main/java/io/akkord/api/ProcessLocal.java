package io.akkord.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares that each process has its own value in a static field, such as a host name or a password.
 *
 * <p>Static fields do not travel. Without this annotation, a task fails if it can read a number, a text or another
 * plain value that differs from the client's, also in a collection that the program fills. Constants, pools, caches and
 * clients need no annotation.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface ProcessLocal {}
