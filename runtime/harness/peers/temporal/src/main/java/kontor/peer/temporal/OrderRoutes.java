package kontor.peer.temporal;

import io.javalin.config.RoutesConfig;
import io.temporal.api.enums.v1.WorkflowIdReusePolicy;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.worker.Worker;
import java.time.Duration;

/** Starts and signals orders. The worker is in this process, so it gets the first task of a workflow with the start's response. */
record OrderRoutes(WorkflowClient client, OrderEffects effects, Order.Activities kind) {
    void add(Worker worker, RoutesConfig routes) {
        worker.registerWorkflowImplementationTypes(OrderWorkflow.class);
        worker.registerActivitiesImplementations(effects);
        routes.post("/orders/{id}", call -> call.result(place(worker, call.bodyAsClass(Order.Placed.class))))
                .post(
                        "/orders/{id}/paid",
                        call -> client.newWorkflowStub(Order.class, call.pathParam("id"))
                                .paid())
                .post(
                        "/products/{count}",
                        call -> call.result(
                                Integer.toString(effects.openProducts(call.pathParam("count"), call.body()))))
                .get("/count/{what}", call -> call.result(effects.count(call.pathParam("what"))));
    }

    private String place(Worker worker, Order.Placed order) {
        var options = WorkflowOptions.newBuilder()
                .setTaskQueue(worker.getTaskQueue())
                .setWorkflowId(order.id())
                .setWorkflowIdReusePolicy(WorkflowIdReusePolicy.WORKFLOW_ID_REUSE_POLICY_REJECT_DUPLICATE)
                // Under saturation, a task that times out would repeat its local activities.
                .setWorkflowTaskTimeout(Duration.ofSeconds(60))
                .setDisableEagerExecution(false);
        return client.newWorkflowStub(Order.class, options.build()).place(order, kind);
    }
}
