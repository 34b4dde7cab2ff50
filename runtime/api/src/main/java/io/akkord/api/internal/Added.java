package io.akkord.api.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component that a library's record has gained since a release. It must be an {@link java.util.Optional} and follow all
 * released components. Trailing ones that are empty are not encoded, so such a value keeps the bytes that the release gave it.
 * The only other type that may bear it is {@code Attributes}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Added {
    /** The features without which the component is left out even if it is present, so that a stored graph keeps its content. */
    GraphFeature[] requires() default {};
}
