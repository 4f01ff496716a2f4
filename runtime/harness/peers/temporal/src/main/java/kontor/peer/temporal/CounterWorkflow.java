package kontor.peer.temporal;

import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;

/** Keeps the count in its history, which it begins anew when the server suggests that. */
public final class CounterWorkflow implements Counter {
    private long count;

    @WorkflowInit
    public CounterWorkflow(long carriedOver) {
        count = carriedOver;
    }

    @Override
    public void keep(long carriedOver) {
        Workflow.await(
                () -> Workflow.isEveryHandlerFinished() && Workflow.getInfo().isContinueAsNewSuggested());
        Workflow.continueAsNew(count);
    }

    @Override
    public long increment() {
        return ++count;
    }

    @Override
    public long count() {
        return count;
    }
}
