package kontor.peer.temporal;

import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** A counter is a workflow that never ends, and an increment is an Update of it. */
@WorkflowInterface
public interface Counter {
    @WorkflowMethod
    void keep(long carriedOver);

    @UpdateMethod
    long increment();

    @QueryMethod
    long count();
}
