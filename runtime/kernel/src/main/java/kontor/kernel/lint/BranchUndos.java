package kontor.kernel.lint;

import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;

/** Finds the calls of {@code all}, {@code first} and {@code each} that have an {@code undo} in their body, and do not choose what becomes of it. */
final class BranchUndos {
    private static final Set<String> CHOICES = Set.of("undoWithParent", "keepCompleted");
    private static final String OPTIONS = "kontor/sdk/words/Branching";
    private static final String CHOICE = "kontor/sdk/words/CompletedBranches";

    private final String rule;
    private final ClassFiles files;
    private final List<Method> code;
    private final List<Caveat> warnings = new ArrayList<>();
    private final Map<String, Boolean> choosing = new HashMap<>();

    private record Options(boolean choose) {}

    private record Lambda(List<MethodKey> bodies) {}

    private BranchUndos(String rule, ClassFiles files, List<Method> code) {
        this.rule = rule;
        this.files = files;
        this.code = code;
    }

    /** Returns a warning for each such call in the code of a rule. */
    static List<Caveat> in(String rule, ClassFiles files, List<Method> code) {
        var scan = new BranchUndos(rule, files, code);
        for (var method : code) {
            if (calls(method.model()).anyMatch(SdkCalls::branches)) {
                method.model().code().ifPresent(body -> Operands.follow(body, scan.new Walk(method)));
            }
        }
        return scan.warnings;
    }

    private static Stream<MethodKey> calls(MethodModel method) {
        return method.code().stream().flatMap(CodeModel::elementStream).flatMap(element -> switch (element) {
            case InvokeInstruction call -> Stream.of(MethodKey.of(call));
            case InvokeDynamicInstruction lambda -> MethodKey.handles(lambda).stream();
            default -> Stream.empty();
        });
    }

    private static boolean chooses(MethodKey call) {
        return call.owner().startsWith("kontor/sdk/")
                && (CHOICES.contains(call.name()) || call.descriptor().contains(CHOICE));
    }

    private Stream<MethodModel> methodsOf(String owner) {
        var type = owner.startsWith("kontor/sdk/") || owner.startsWith("java/") ? null : files.type(owner);
        return type == null ? Stream.empty() : type.methods().stream();
    }

    // Options that are made elsewhere are not followed, so any choice in their class counts.
    private boolean hasChoice(String owner) {
        return choosing.computeIfAbsent(
                owner, _ -> methodsOf(owner).flatMap(BranchUndos::calls).anyMatch(BranchUndos::chooses));
    }

    /** Follows the calls within the rule's code, and those into other packages as far as {@code beyond} more. */
    private boolean reachesUndo(MethodKey key, int beyond, Set<MethodKey> seen) {
        int left = code.stream().anyMatch(own -> own.key().equals(key)) ? beyond : beyond - 1;
        return left >= 0
                && seen.add(key)
                && methodsOf(key.owner())
                        .filter(method -> method.methodName().equalsString(key.name())
                                && method.methodType().equalsString(key.descriptor()))
                        .anyMatch(method -> UndoScan.callsUndo(method)
                                || calls(method).anyMatch(call -> reachesUndo(call, left, seen)));
    }

    private final class Walk implements Operands.Interpreter {
        private final Method method;

        Walk(Method method) {
            this.method = method;
        }

        @Override
        public Object field(FieldInstruction load) {
            return load.type().stringValue().contains(OPTIONS)
                    ? new Options(hasChoice(load.owner().asInternalName()))
                    : Operands.UNKNOWN;
        }

        @Override
        public Object dynamic(InvokeDynamicInstruction call, List<Object> captured) {
            return new Lambda(MethodKey.handles(call));
        }

        @Override
        public Object call(InvokeInstruction instruction, List<Object> arguments, int line) {
            var call = MethodKey.of(instruction);
            if (SdkCalls.choosesUndo(call) && !isChosen(call, arguments) && hasUndo(arguments.getLast())) {
                warnings.add(new Caveat(
                        warning(call.name(), new Frame(method, line, null, false, 0)),
                        call.name().equals("each") ? null : Rule.Guarantee.UNDO_BRANCHES));
            }
            if (!call.descriptor().endsWith(OPTIONS + ";")) {
                return Operands.UNKNOWN;
            }
            return call.owner().equals(OPTIONS) && !chooses(call)
                    ? arguments.getFirst()
                    : new Options(chooses(call) || hasChoice(call.owner()));
        }

        private boolean isChosen(MethodKey call, List<Object> arguments) {
            if (!call.descriptor().contains(OPTIONS)) {
                return chooses(call);
            }
            return arguments.get(arguments.size() - 2) instanceof Options(boolean choose)
                    ? choose
                    : code.stream().anyMatch(own -> hasChoice(own.key().owner()));
        }

        // A body that was passed in may be any method but the rule's own and this one.
        private boolean hasUndo(Object body) {
            return body instanceof Lambda(var bodies)
                    ? bodies.stream().anyMatch(key -> reachesUndo(key, 3, new HashSet<>()))
                    : code.stream()
                            .skip(1)
                            .anyMatch(other -> !other.key().equals(method.key()) && UndoScan.callsUndo(other.model()));
        }
    }

    private String warning(String word, Frame place) {
        var advice = word.equals("each")
                ? "CompletedBranches.UNDO_WITH_PARENT to compensate it too, or CompletedBranches.KEEP"
                : "atOnce(n).undoWithParent() to compensate it too, or atOnce(n).keepCompleted()";
        return Code.UNDO_IN_BRANCH + " rule " + rule + " has an undo inside " + word + "(...) (" + place.file() + ":"
                + place.sourceLine()
                + "), but a branch or row that has completed stays in effect when another one or the parent fails. Pass "
                + advice + " if that is intended";
    }
}
