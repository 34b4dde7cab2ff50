package io.akkord.spring;

import io.akkord.WorkflowReplayer;
import io.akkord.api.Experimental;
import io.akkord.execution.operation.ProgramClasses;
import org.springframework.beans.factory.BeanFactory;

/** Supports tests of the workflows of a Spring application. */
@Experimental
public final class SpringWorkflows {

    private SpringWorkflows() {}

    /**
     * Returns a replayer that has the beans of a context, with their proxies, as its instances.
     *
     * @param context a running context with Akkord's auto-configuration. Its own session must not use the journal that is checked,
     *     because it would really continue the workflows
     */
    public static WorkflowReplayer replayer(BeanFactory context) {
        return ProgramClasses.startWith(context.getBean(SpringBeans.class), WorkflowReplayer::create);
    }
}
