package kontor.peer.temporal;

import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** An order is a workflow with the order's id, and the partner's confirmation a Signal. */
@WorkflowInterface
public interface Order {
    record Placed(String id, String product, String partner) {}

    /** The server records a regular activity before the next begins, but local ones only when the workflow waits or ends. */
    enum Activities {
        REGULAR,
        LOCAL
    }

    /** Returns the status with which the order has ended. */
    @WorkflowMethod
    String place(Placed order, Activities kind);

    @SignalMethod
    void paid();
}
