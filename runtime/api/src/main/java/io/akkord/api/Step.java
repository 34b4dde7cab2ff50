package io.akkord.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a step of {@linkplain Workflow workflows} and gives it a stable name. A task that refers to the method is an
 * {@linkplain Task#effect() effect}, and its arguments may be null. Use {@link Task#run} for a method without a result.
 *
 * <p>The journal refers to the method by this name, so you can edit, rename, move or recompile it while workflows are
 * open. A step corresponds to an activity in Temporal. It is recorded only if a session computes its task, and not if
 * other code calls the method directly. A workflow, a pure task, a collection or a stream whose function does so is refused.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Step {

    /** Returns the name, which has 1 to 100 characters and is unique among the steps of the application. */
    String value();
}
