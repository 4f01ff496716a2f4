package kontor.kernel.run.replay;

import java.lang.StackWalker.Option;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kontor.kernel.model.RuleAnalysis;
import kontor.kernel.run.replay.TaintState.Taint;
import kontor.kernel.run.replay.TaintState.Value;

/**
 * A shadow of the rule's call stack, which says which variables depend on a lost secret. At each step the real stack tells where the rule
 * is, and {@link TaintFlow} carries the shadow there from the step before. So a result that was obtained again is not taken for the lost one.
 */
final class TaintStack {
    private static final StackWalker WALKER =
            StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

    private final TaintFlow flow;
    private final RuleAnalysis files;

    /** From the rule's body to the call of the step. */
    private List<Frame> frames = List.of();

    private boolean isEndDecided;
    private Taint bodyResult = Taint.NONE;

    private record Site(MethodCode code, int index) {
        InvokeInstruction call() {
            return (InvokeInstruction) code.at(index);
        }
    }

    private static final class Frame {
        final Site site;
        final TaintState state;

        /** The taint of what the call has obtained so far: a step's result, or those of a stream's lambda. */
        Taint obtained = Taint.NONE;

        Frame(Site site, TaintState state) {
            this.site = site;
            this.state = state;
        }

        List<Value> arguments() {
            return state.top(TaintFlow.slots(site.call()));
        }

        boolean calls(MethodCode code) {
            return TaintFlow.signature(site.call()).equals(code.signature)
                    && TaintFlow.slots(site.call()) == code.parameterSlots;
        }
    }

    TaintStack(RuleAnalysis files) {
        this.files = files;
        this.flow = new TaintFlow(files);
    }

    /** Whether the rule ignores the result of the current step. */
    boolean isResultDiscarded() {
        var sites = sites();
        return sites.isEmpty()
                || sites.getLast().code().discards(sites.getLast().index());
    }

    /** Moves the shadow to where the calling thread is. */
    void advance() {
        var sites = sites();
        flow.hasRead = false;
        flow.hasThrown = false;
        flow.passesSteps = frames.isEmpty();
        var reached = reach(sites);
        if (reached.size() < sites.size()) {
            flow.passesSteps = true;
            reached = reach(sites);
        }
        frames = reached;
    }

    private List<Site> sites() {
        var stack = WALKER.walk(all -> all.takeWhile(frame -> !isBottom(frame)).toList());
        var sites = new ArrayList<Site>();
        for (int i = stack.size() - 1; i > 0; i--) {
            var frame = stack.get(i);
            var code = MethodCode.isFollowed(frame.getDeclaringClass())
                    ? MethodCode.of(frame.getDeclaringClass(), frame.getMethodName() + frame.getDescriptor(), files)
                    : null;
            int index = code == null ? -1 : code.callOf(frame, stack.get(i - 1).getMethodName());
            if (code != null && index >= 0) {
                sites.add(new Site(code, index));
            }
        }
        return sites;
    }

    // Compensations execute on top of the body that they have abandoned.
    private static boolean isBottom(StackWalker.StackFrame frame) {
        return frame.getDeclaringClass() == Compensations.class
                || (frame.getClassName().equals("kontor.kernel.run.KernelRun")
                        && frame.getMethodName().equals("body"));
    }

    // A frame may still be in its call, may have continued after it, or may be a new call of its method.
    private List<Frame> reach(List<Site> sites) {
        var resumed = unwind();
        var reached = new ArrayList<Frame>();
        boolean hasSameCallers = true;
        for (var site : sites) {
            int level = reached.size();
            var old = hasSameCallers
                            && level < frames.size()
                            && frames.get(level).site.code().equals(site.code())
                    ? frames.get(level)
                    : null;
            var state = old == null ? null : resumed.get(level).before.get(site.index());
            if (old == null || level > 0 || state == null) {
                state = TaintState.join(
                        state, enter(site.code(), reached).before.get(site.index()));
            }
            var staying = old != null && old.site.equals(site) ? old : null;
            state = TaintState.join(state, staying == null ? null : staying.state);
            if (state == null) {
                break;
            }
            reached.add(new Frame(site, state));
            hasSameCallers = staying != null;
            if (staying != null && level + 1 < frames.size()) {
                reached.getLast().obtained = staying.obtained;
            }
        }
        return reached;
    }

    private TaintFlow.Paths enter(MethodCode code, List<Frame> callers) {
        if (callers.isEmpty()) {
            return flow.enter(code, new TaintState(), List.of(), false);
        }
        var caller = callers.getLast();
        return flow.enter(code, caller.state, caller.arguments(), caller.calls(code));
    }

    /** Follows each frame from the end of its call, and passes its result to its caller. */
    private List<TaintFlow.Paths> unwind() {
        var resumed = new ArrayList<TaintFlow.Paths>();
        var exit = new TaintState();
        for (int level = frames.size() - 1; level >= 0; level--) {
            var frame = frames.get(level);

            var state = frame.state.copy();
            Taint result = null;
            if (exit != null) {
                state.takeEffects(exit);
                result = frame.obtained.or(TaintState.taintOf(exit.stack));
                if (level + 1 < frames.size()
                        && !frame.calls(frames.get(level + 1).site.code())) {
                    frame.obtained = result;
                    frame.state.takeEffects(exit);
                }
            }
            resumed.addFirst(flow.resume(frame.site.code(), frame.site.index(), state, result));
            exit = resumed.getFirst().exit;
        }
        isEndDecided = exit != null && exit.decided;
        bodyResult = exit == null ? Taint.NONE : TaintState.taintOf(exit.stack);
        return resumed;
    }

    /** Notes that the rule obtains the secret again, which is all that its conditions so far have led to. */
    void renew() {
        flow.isRenewed = true;
        frames.forEach(frame -> frame.state.decided = false);
    }

    /** Notes that the result of the current step lacks its secrets. */
    void loseResult() {
        flow.isRenewed = false;
        if (!frames.isEmpty()) {
            frames.getLast().obtained = Taint.HOLDER;
        }
    }

    /** Whether the way here from the step before may have read a lost secret. Must directly follow {@link #advance}. */
    boolean hasRead() {
        return flow.hasRead;
    }

    /** Whether such a condition may have led to an exception. Must directly follow {@link #advance}. */
    boolean hasThrown() {
        return flow.hasThrown;
    }

    /** Whether a condition on a lost secret has led here. */
    boolean isDecided() {
        return frames.isEmpty() ? isEndDecided : frames.getLast().state.decided;
    }

    /** The taint of the current step's arguments, without its lambdas. */
    Taint arguments() {
        return frames.isEmpty() ? Taint.NONE : TaintFlow.dataOf(frames.getLast().arguments());
    }

    /** Whether a lambda of the current step reads a lost secret, or returns its holder. */
    boolean lambdaReads() {
        flow.hasRead = false;
        return !frames.isEmpty() && (lambdaResult() != Taint.NONE || flow.hasRead);
    }

    /** The taint of what the body or branch that has just ended returns. */
    Taint result() {
        return frames.isEmpty() ? bodyResult : frames.getLast().obtained.or(lambdaResult());
    }

    private Taint lambdaResult() {
        return flow.callBack(
                frames.getLast().arguments(), frames.getLast().state.copy());
    }
}
