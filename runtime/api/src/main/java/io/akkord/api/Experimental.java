package io.akkord.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks API that may change or be removed in a later release without being deprecated first. On a type, the mark also
 * covers its members and nested types.
 *
 * <p>The changelog describes each such change, and graphs that were stored through experimental API still resume. API
 * that has been released without this mark never becomes experimental.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.CONSTRUCTOR, ElementType.FIELD})
public @interface Experimental {}
