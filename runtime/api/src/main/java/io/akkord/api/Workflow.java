package io.akkord.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a workflow method and gives it a stable name. Start it like any task, with a reference to the method.
 *
 * <pre>{@code
 * static @Workflow("order") String order(String item) {
 *   boolean approved = Session.current().compute(Task.awaiting("approved", Boolean.class));
 *   return item + (approved ? " approved" : " rejected");
 * }
 *
 * akkord.submit("order-7", Task.call(Example::order, "tea"));
 * }</pre>
 *
 * <p>The journal refers to the method by this name, so you can edit, rename, move or recompile it while workflows are
 * open. Its {@linkplain Session#current() replay} is checked against the recorded calls instead. Its task is
 * {@linkplain Task#impure() impure}, and its arguments may be null.
 *
 * <p>A declared workflow is unloaded while it sleeps, and is replayed only when the call that it waits for has ended. It
 * must therefore change nothing by itself, and leave all such work to its {@linkplain Step steps}. It is always told of
 * its cancellation.
 *
 * <p>Several methods of one class may share a name if they differ in their number of parameters. To add a parameter, keep
 * the previous method until its workflows have ended.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Workflow {

    /** Returns the name, which has 1 to 100 characters and is unique among the workflows of the application. */
    String value();
}
