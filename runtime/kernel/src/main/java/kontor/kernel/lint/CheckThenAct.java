package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds check-then-act races: a read, an external call, and then a write. Between the read and the write the run may
 * lose its turn, and another run may pass the same check. The scan follows the instructions from top to bottom, into
 * lambdas and the business's own methods.
 */
final class CheckThenAct {
    private static final Set<String> WRITES = Set.of("create", "update", "upsert", "delete");
    /** These check and write in one step. */
    private static final Set<String> CONDITIONAL = Set.of("tryCreate", "tryUpdate");

    private final RuleCalls code;
    private final Set<MethodKey> entered = new HashSet<>();
    private final Set<MethodKey> idle = new HashSet<>();
    private final List<Integer> lines = new ArrayList<>();
    private int line;
    private int verbs;
    private boolean waitsSinceRead;
    private boolean waits;
    // What the lambda of a transaction has collected. The scan passes a lambda before the call that takes it.
    private boolean transactionWrites;
    private boolean transactionChecks;

    /**
     * The lines of the read, the call and the write.
     *
     * @param waits whether the run also sleeps or waits in between, so that {@code inOrder()} does not keep its turn
     */
    record Finding(int read, int call, int write, boolean waits) {}

    private CheckThenAct(RuleCalls code) {
        this.code = code;
    }

    static @Nullable Finding find(RuleCalls code) {
        var scan = new CheckThenAct(code);
        code.methods().stream().limit(1).forEach(scan::follow);
        return scan.lines.size() < 3
                ? null
                : new Finding(scan.lines.get(0), scan.lines.get(1), scan.lines.get(2), scan.waits);
    }

    private void follow(Method method) {
        var key = method.key();
        // Nothing changes a finding once it has its three lines.
        if (idle.contains(key) || lines.size() == 3 || !entered.add(key)) {
            return;
        }
        int verbsBefore = verbs;
        int caller = line;
        method.model().code().ifPresent(body -> body.forEach(element -> take(element, method)));
        line = caller;
        entered.remove(key);
        // Otherwise helpers that call each other would be followed exponentially often.
        if (verbs == verbsBefore) {
            idle.add(key);
        }
    }

    private void take(CodeElement element, Method caller) {
        switch (element) {
            case LineNumber number -> line = number.line();
            case InvokeDynamicInstruction lambda -> MethodKey.handles(lambda).forEach(key -> call(key, caller));
            case InvokeInstruction call -> call(MethodKey.of(call), caller);
            default -> {
                // Cannot reach a verb.
            }
        }
    }

    private void call(MethodKey key, Method caller) {
        if (key.owner().equals(SdkCalls.TRANSACTION)) {
            verbs++;
            transactionWrites |= WRITES.contains(key.name());
            transactionChecks |= key.descriptor().contains("/Where;");
        } else if (key.owner().equals(SdkCalls.DB)) {
            if (key.name().equals("atomically")) {
                commit();
            } else if (WRITES.contains(key.name())) {
                write();
            } else if (!CONDITIONAL.contains(key.name())) {
                waitsSinceRead = false;
                reach(0);
            }
        } else if (SdkCalls.waits(key)) {
            waitsSinceRead = true;
        } else if (SdkCalls.callsOutside(key)) {
            reach(1);
        } else if (code.callee(caller, key) instanceof Method callee) {
            follow(callee);
        }
    }

    // A transaction without a condition acts on an outdated read like any other write.
    private void commit() {
        verbs++;
        if (transactionWrites && !transactionChecks) {
            write();
        }
        transactionWrites = false;
        transactionChecks = false;
    }

    private void write() {
        waits |= lines.size() == 2 && waitsSinceRead;
        reach(2);
    }

    private void reach(int part) {
        verbs++;
        if (lines.size() == part) {
            lines.add(line);
        }
    }
}
