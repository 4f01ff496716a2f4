package kontor.peer.temporal;

import io.javalin.Javalin;
import io.temporal.api.enums.v1.WorkflowIdConflictPolicy;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WithStartWorkflowOperation;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Javalin on virtual threads, and a worker. Arguments: the program's port, the server's, and for the saga that of PostgreSQL. The
 * variable {@code ACTIVITIES} then names the kind of the saga's activities.
 */
public final class Main {
    private static final String TASK_QUEUE = "bench";

    /** With fewer than there are counters, requests would replay histories. */
    private static final int CACHED_WORKFLOWS = 10_000;

    private final WorkflowClient client;
    private final Set<String> started = ConcurrentHashMap.newKeySet();

    private Main(String serverPort) {
        var target = WorkflowServiceStubsOptions.newBuilder().setTarget("127.0.0.1:" + serverPort);
        client = WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(target.build()));
    }

    public static void main(String[] arguments) {
        var main = new Main(arguments[1]);
        var workers = main.workers();
        var server = Javalin.create(javalin -> {
            javalin.concurrency.useVirtualThreads = true;
            javalin.startup.showJavalinBanner = false;
            javalin.routes
                    .post("/track/{id}", call -> call.result(Long.toString(main.increment(call.pathParam("id")))))
                    .get("/usage", call -> call.result(Long.toString(main.total())));
            if (arguments.length > 2) {
                var kind = Order.Activities.valueOf(System.getenv("ACTIVITIES"));
                new OrderRoutes(main.client, new OrderEffects(arguments[2]), kind)
                        .add(workers.getWorker(TASK_QUEUE), javalin.routes);
            }
        });
        workers.start();
        server.start("127.0.0.1", Integer.parseInt(arguments[0]));
    }

    // The timeouts are long because the benchmark saturates the machine.
    private WorkerFactory workers() {
        var cache = WorkerFactoryOptions.newBuilder()
                .setUsingVirtualWorkflowThreads(true)
                .setWorkflowCacheSize(CACHED_WORKFLOWS)
                .setMaxWorkflowThreadCount(2 * CACHED_WORKFLOWS);
        var polling = WorkerOptions.newBuilder()
                .setUsingVirtualThreads(true)
                .setMaxConcurrentWorkflowTaskPollers(64)
                .setMaxConcurrentActivityTaskPollers(64)
                .setStickyQueueScheduleToStartTimeout(Duration.ofSeconds(30))
                .setDefaultDeadlockDetectionTimeout(9_000);
        var workers = WorkerFactory.newInstance(client, cache.build());
        workers.newWorker(TASK_QUEUE, polling.build()).registerWorkflowImplementationTypes(CounterWorkflow.class);
        return workers;
    }

    private long increment(String id) {
        if (started.contains(id)) {
            return client.newWorkflowStub(Counter.class, id).increment();
        }
        var options = WorkflowOptions.newBuilder()
                .setTaskQueue(TASK_QUEUE)
                .setWorkflowId(id)
                .setWorkflowIdConflictPolicy(WorkflowIdConflictPolicy.WORKFLOW_ID_CONFLICT_POLICY_USE_EXISTING);
        var counter = client.newWorkflowStub(Counter.class, options.build());
        long count = WorkflowClient.executeUpdateWithStart(
                counter::increment,
                UpdateOptions.<Long>newBuilder().build(),
                new WithStartWorkflowOperation<>(counter::keep, 0L));
        started.add(id);
        return count;
    }

    private long total() {
        return started.parallelStream()
                .mapToLong(id -> client.newWorkflowStub(Counter.class, id).count())
                .sum();
    }
}
