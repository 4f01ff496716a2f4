package kontor.kernel.job;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/** Keeps jobs durably, for all nodes of a store. All calls block. */
@ApiStatus.Internal
public interface JobStore {
    /** Returns the jobs, newest first. */
    List<RunJob> jobs();

    /** Changes the list atomically, and returns it. The change may be applied more than once. */
    List<RunJob> change(UnaryOperator<List<RunJob>> change);

    /** Returns a page of a job's runs. The numbers begin at 1. */
    List<RunJob.Item> page(String job, int number);

    void putPage(String job, int number, List<RunJob.Item> items);

    void deletePages(String job);
}
