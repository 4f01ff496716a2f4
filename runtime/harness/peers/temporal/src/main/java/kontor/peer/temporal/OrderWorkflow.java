package kontor.peer.temporal;

import io.temporal.activity.ActivityOptions;
import io.temporal.activity.LocalActivityOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Saga;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/** The saga. Each compensation is registered before its activity, which may take effect and still fail. */
public final class OrderWorkflow implements Order {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private boolean isPaid;

    @Override
    public String place(Placed order, Activities kind) {
        var activities = stub(kind);
        var saga = new Saga(new Saga.Options.Builder().build());
        try {
            saga.addCompensation(activities::cancel, order);
            activities.reserve(order);
            saga.addCompensation(activities::call, order, "refund");
            activities.call(order, "charge");
            if (Workflow.await(Duration.ofHours(1), () -> isPaid)) {
                activities.call(order, "ship");
                activities.complete(order);
                return "SHIPPED";
            }
        } catch (ActivityFailure _) {
            // A refusal; other failures are retried.
        }
        saga.compensate();
        return "CANCELLED";
    }

    private static OrderActivities stub(Activities kind) {
        return switch (kind) {
            case REGULAR ->
                Workflow.newActivityStub(
                        OrderActivities.class,
                        ActivityOptions.newBuilder()
                                .setStartToCloseTimeout(TIMEOUT)
                                .build());
            case LOCAL ->
                Workflow.newLocalActivityStub(
                        OrderActivities.class,
                        LocalActivityOptions.newBuilder()
                                .setStartToCloseTimeout(TIMEOUT)
                                .build());
        };
    }

    @Override
    public void paid() {
        isPaid = true;
    }
}
