package kontor.kernel.lint;

import java.lang.classfile.Attributes;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds code that would behave differently on replay: the wall clock, randomness, threads, state outside the run, and
 * iteration over unordered collections. It checks the rule's body and the methods of its own package that the body
 * calls, but not the {@link Bodies} of steps.
 */
public final class DeterminismLint {
    private final List<Finding> findings = new ArrayList<>();
    private final UnorderedScan unordered;
    private final Method method;
    private final CleanupScan cleanups;
    private int line;

    private DeterminismLint(ReachableCode code, Method method) {
        this.method = method;
        this.cleanups = new CleanupScan(code, method);
        this.unordered = new UnorderedScan(code);
    }

    /**
     * A place that would behave differently on replay.
     *
     * @param type the class, such as {@code com.acme.Shop$Orders}
     * @param method the method; a lambda's name includes its enclosing method
     * @param file the source file
     * @param line the line in the file; 0 if unknown
     * @param what the offending operation
     * @param instead the suggested replacement
     */
    public record Finding(String type, String method, String file, int line, String what, String instead) {
        @Override
        public String toString() {
            return type + "." + method + " (" + file + ":" + line + ") " + what + "; " + instead;
        }
    }

    static List<Finding> check(ReachableCode code) {
        var all = new ArrayList<Finding>();
        for (var method : code.methods()) {
            var lint = new DeterminismLint(code, method);
            lint.check();
            all.addAll(lint.findings);
        }
        return all;
    }

    private void check() {
        var initial = method.key().name().equals("<clinit>");
        method.model()
                .code()
                .ifPresent(body -> body.elementList().forEach(element -> {
                    switch (element) {
                        case LineNumber number -> line = number.line();
                        case InvokeInstruction call -> call(call);
                        case FieldInstruction field
                        when field.opcode() == Opcode.PUTSTATIC && !initial ->
                            found(
                                    "changes the static field " + field.name().stringValue(),
                                    "keep it in an entity: every run and every node sees the same value there");
                        case FieldInstruction field -> read(field);
                        case MonitorInstruction _ -> found(ForbiddenCall.LOCK.what(), ForbiddenCall.LOCK.instead());
                        default -> {
                            // Deterministic.
                        }
                    }
                    if (cleanups.surroundsVerb(element)) {
                        found(
                                "has a verb inside try with finally or resources, which never finishes when the run is suspended, cancelled or moved",
                                "close the resource before the verb, or write undo(...)");
                    }
                    if (unordered.iterates(element)) {
                        found(
                                "iterates over a collection without an order, whose sequence differs between JVMs",
                                "use a List, a LinkedHashMap, a TreeMap, or sort it first");
                    }
                }));
    }

    private void read(FieldInstruction field) {
        var forbidden = ForbiddenCall.ofField(
                field.owner().asInternalName(), field.name().stringValue());
        if (forbidden != null) {
            found(forbidden.what() + " (Random." + field.name() + ")", forbidden.instead());
        }
    }

    private void call(InvokeInstruction call) {
        var owner = call.owner().asInternalName();
        var name = call.name().stringValue();
        var forbidden = ForbiddenCall.of(owner, name, call.type().stringValue());
        if (forbidden != null) {
            var what = owner.substring(owner.lastIndexOf('/') + 1);
            found(
                    forbidden.what() + " (" + what + (name.equals("<init>") ? "" : "." + name) + ")",
                    forbidden.instead());
        }
    }

    private void found(String what, String instead) {
        var file = method.owner()
                .findAttribute(Attributes.sourceFile())
                .map(SourceFileAttribute::sourceFile)
                .map(Object::toString)
                .orElse("?");
        findings.add(new Finding(
                method.key().owner().replace('/', '.'),
                method.key().name(),
                file,
                InlinedLines.inSource(method.owner(), line),
                what,
                instead));
    }
}
