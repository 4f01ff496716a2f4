package kontor.ingress.routes.messages;

import java.util.ArrayList;
import java.util.List;
import kontor.ingress.http.Problems;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Problem;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Collects the refusals of a batch's events. A batch is all or nothing, so one response lists all of them. */
final class BatchRefusals {
    private final List<Problem> problems = new ArrayList<>();
    private int events;
    private @Nullable String code;
    private String firstDetail = "";

    /** Runs an action for one event of the batch, and records its refusal, if any. */
    void collect(int index, Runnable event) {
        try {
            event.run();
        } catch (KontorException refusal) {
            if (Problems.status(refusal.code()) >= 500) {
                throw refusal;
            }
            add(index, refusal);
        }
    }

    private void add(int index, KontorException refusal) {
        if (code == null) {
            code = refusal.code();
            firstDetail = "event " + index + " of the batch: " + refusal.getMessage();
        }
        events++;
        var prefix = "/" + index;
        var known = refusal instanceof Refusal detailed ? detailed.problems() : List.<Problem>of();
        if (known.isEmpty()) {
            problems.add(new Problem(prefix, String.valueOf(refusal.getMessage())));
        }
        for (var one : known) {
            var whole = one.pointer().equals(prefix) || one.pointer().startsWith(prefix + "/");
            problems.add(whole ? one : new Problem(prefix + one.pointer(), one.detail()));
        }
    }

    /** Refuses the batch if any event was refused, with the code of the first refusal and the pointers of all. */
    void throwIfAny() {
        if (code != null) {
            var more = events == 1 ? "" : " (" + events + " events are refused; errors names all)";
            throw new Refusal(code, firstDetail + more, problems);
        }
    }
}
