package kontor.kernel.run.replay;

import static kontor.kernel.run.replay.TaintState.taintOf;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.kernel.model.RuleAnalysis;
import kontor.kernel.model.SecretParts;
import kontor.kernel.run.replay.TaintState.Taint;
import kontor.kernel.run.replay.TaintState.Value;
import org.jspecify.annotations.Nullable;

/** Follows lost secrets through a business's class files, along every path from one step to the next. */
final class TaintFlow {
    /** Calls that are nested deeper are taken to read all that they are given, as a library's are. */
    private static final int MAX_DEPTH = 8;

    /** So are the calls beyond this number within one call, because each path follows them again. */
    private static final int MAX_CALLS = 500;

    private static final Set<String> STEPS =
            Set.of("step", "send", "sleep", "sleepUntil", "next", "all", "first", "each");
    private static final Set<String> PRINTING = Set.of("toString", "deepToString", "hashCode", "hash");

    /** For a lambda that is called far from where it was made, as that of an {@code undo} is. */
    private final Map<MethodCode, Value> lambdas = new HashMap<>();

    private final Set<MethodCode> calling = new HashSet<>();
    private final RuleAnalysis files;
    private final TaintAliases aliases = new TaintAliases();
    private int calls;

    /** Whether paths continue through steps. They need not once every step is reported. */
    boolean passesSteps;

    /** Is set when a path has a secret as an operand. */
    boolean hasRead;

    /** Is set when a path throws after a condition on a secret. */
    boolean hasThrown;

    /** Whether the rule has obtained a lost secret again since its last recorded result. */
    boolean isRenewed;

    TaintFlow(RuleAnalysis files) {
        this.files = files;
    }

    /** The states that paths through a method reach. That of its exit has nothing but the result on its stack. */
    static final class Paths {
        final Map<Integer, TaintState> before = new HashMap<>();
        private final TreeSet<Integer> open = new TreeSet<>();

        @Nullable
        TaintState exit;

        private void reach(int index, TaintState state) {
            var known = before.get(index);
            var both = Objects.requireNonNull(TaintState.join(known, state));
            if (known == null || !known.isSame(both)) {
                before.put(index, both);
                open.add(index);
            }
        }

        private void reachHandlers(MethodCode code, int index, TaintState state) {
            for (int handler : code.handlers(index)) {
                var caught = state.copy();
                // A call on the null throws. A handler is then a condition on the secret, unless a step has failed.
                caught.decided |= code.at(index) instanceof InvokeInstruction call
                        && call.owner().asInternalName().startsWith("java/")
                        && taintOf(state.top(slots(call))) == Taint.SECRET;
                caught.stack.clear();
                caught.push(Value.of(Taint.NONE), 1);
                reach(handler, caught);
            }
        }
    }

    /** Follows a method that a call with these arguments leads to, directly or as a lambda. */
    Paths enter(MethodCode code, TaintState caller, List<Value> arguments, boolean directly) {
        var parameters = new ArrayList<>(arguments);
        if (!directly) {
            parameters.clear();
            arguments.stream()
                    .filter(one -> code.equals(one.lambda()))
                    .findFirst()
                    .or(() -> Optional.ofNullable(lambdas.get(code)))
                    .ifPresent(lambda -> parameters.addAll(lambda.captured()));
            parameters.addAll(
                    Collections.nCopies(code.parameterSlots - parameters.size(), Value.of(dataOf(arguments))));
        }
        var paths = new Paths();
        paths.reach(0, caller.entering(parameters));
        return follow(code, paths);
    }

    /** Follows a method from the end of one of its calls, which can only throw if it has no result. */
    Paths resume(MethodCode code, int index, TaintState before, @Nullable Taint result) {
        var paths = new Paths();
        paths.reachHandlers(code, index, before);
        if (result != null) {
            var call = (InvokeInstruction) code.at(index);
            var state = before.copy();
            state.pop(slots(call));
            state.produce(call, result, MethodCode.slots(call.typeSymbol().returnType()));
            paths.reach(index + 1, state);
        }
        return follow(code, paths);
    }

    private Paths follow(MethodCode code, Paths paths) {
        while (!paths.open.isEmpty()) {
            int index = paths.open.removeFirst();
            var state = Objects.requireNonNull(paths.before.get(index)).copy();
            paths.reachHandlers(code, index, state);
            boolean continues = true;
            switch (code.at(index)) {
                case InvokeInstruction call -> continues = invoke(code, call, state);
                case InvokeDynamicInstruction call -> link(code, call, state);
                case FieldInstruction field -> access(code, field, state);
                case ReturnInstruction end -> {
                    var exit = state.entering(List.of());
                    exit.stack.addAll(state.top(end.typeKind().slotSize()));
                    paths.exit = TaintState.join(paths.exit, exit);
                }
                case ThrowInstruction _ -> hasThrown |= state.decided;
                case Instruction other -> state.execute(other);
            }
            hasRead |= taintOf(state.stack) == Taint.SECRET;
            if (continues) {
                code.successors(index).forEach(next -> paths.reach(next, state));
            }
        }
        return paths;
    }

    static int slots(InvokeInstruction call) {
        return MethodCode.slots(call.typeSymbol()) + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
    }

    static String signature(InvokeInstruction call) {
        return call.name().stringValue() + call.type().stringValue();
    }

    /** The taint of the arguments that are no lambdas. */
    static Taint dataOf(List<Value> arguments) {
        return taintOf(arguments.stream().filter(one -> one.lambda() == null).toList());
    }

    /** Follows the lambdas among a call's arguments, and returns the taint of their results. */
    Taint callBack(List<Value> arguments, TaintState state) {
        var results = Taint.NONE;
        for (var argument : arguments) {
            var lambda = argument.lambda();
            if (lambda != null && taintOf(arguments) != Taint.NONE) {
                var result = call(lambda, state, arguments, false);
                results = result == null ? results : results.or(result.taint());
            }
        }
        return results;
    }

    /** Returns null if the method cannot return without a step. */
    private @Nullable Value call(MethodCode callee, TaintState state, List<Value> arguments, boolean directly) {
        calls = calling.isEmpty() ? 0 : calls + 1;
        if (calls > MAX_CALLS || calling.size() >= MAX_DEPTH || !calling.add(callee)) {
            hasRead = true;
            return Value.of(Taint.SECRET);
        }
        var exit = enter(callee, state, arguments, directly).exit;
        calling.remove(callee);
        if (exit == null) {
            return null;
        }
        state.takeEffects(exit);
        return exit.stack.isEmpty() ? Value.of(Taint.NONE) : exit.stack.getFirst();
    }

    /** Returns whether the path continues after the call. */
    private boolean invoke(MethodCode code, InvokeInstruction call, TaintState state) {
        if (isRenewed && replacesContent(call, state.top(slots(call)))) {
            state.cleanse(state.top(slots(call)).getFirst());
        }
        var arguments = state.pop(slots(call));
        int size = MethodCode.slots(call.typeSymbol().returnType());
        var owner = call.owner().asInternalName();
        if (owner.equals("kontor/sdk/Do") && STEPS.contains(call.name().stringValue())) {
            state.produce(call, Taint.NONE, size);
            return passesSteps;
        }
        var type =
                taintOf(arguments) == Taint.NONE ? null : code.load(call.owner().asSymbol());
        var callee = type != null && isFollowed(type, code) ? MethodCode.of(type, signature(call), files) : null;
        if (callee != null) {
            var result = call(callee, state, arguments, true);
            state.push(result == null ? Value.of(Taint.NONE) : result, size);
            return result != null;
        }
        if (!owner.startsWith("kontor/sdk/")) {
            aliases.join(call, arguments);
        }
        var taint = type == null ? Taint.NONE : unknown(call, arguments, state);
        if (call.opcode() != Opcode.INVOKESTATIC
                && owner.endsWith("Builder")
                && call.typeSymbol().returnType().equals(call.owner().asSymbol())) {
            state.push(arguments.getFirst(), size);
        } else {
            state.produce(call, taint, size);
        }
        return true;
    }

    // As in headers.put("auth", token) or client.login(token), with the new token.
    private static boolean replacesContent(InvokeInstruction call, List<Value> arguments) {
        return call.opcode() != Opcode.INVOKESTATIC
                && arguments.size() > 1
                && arguments.getFirst().taint() == Taint.SECRET
                && taintOf(arguments.subList(1, arguments.size())) == Taint.NONE
                && !(arguments.getLast().origin() instanceof ConstantInstruction)
                && (call.name().equalsString("put") || call.type().stringValue().endsWith("String;)V"));
    }

    // A library may read a holder by reflection, which its instructions would not show.
    private static boolean isFollowed(Class<?> type, MethodCode caller) {
        return type.isRecord()
                || Objects.equals(
                        type.getProtectionDomain().getCodeSource(),
                        caller.owner.getProtectionDomain().getCodeSource())
                || SecretParts.occurIn(type);
    }

    /** Returns the taint of the result of a method whose code is not followed. */
    private Taint unknown(InvokeInstruction call, List<Value> arguments, TaintState state) {
        var owner = call.owner().asInternalName();
        var name = call.name().stringValue();
        boolean onlyCarries = !PRINTING.contains(name)
                && owner.matches(
                        "java/util/(stream/|function/|concurrent/.*)?\\w*(\\$Entry)?|java/lang/(Iterable|Object|Record)|kotlin/(collections|jvm)/.*");
        boolean isLambdaCall =
                call.opcode() != Opcode.INVOKESTATIC && arguments.getFirst().lambda() != null;
        boolean maps = isLambdaCall
                || (name.matches("(map|flatMap).*") && arguments.getLast().lambda() != null);
        var given = onlyCarries || isLambdaCall
                ? dataOf(arguments)
                : dataOf(arguments).read();
        var taint = callBack(arguments, state).or(maps && given == Taint.HOLDER ? Taint.NONE : given);
        hasRead |= taint == Taint.SECRET;
        boolean mayKeep = call.opcode() != Opcode.INVOKESTATIC
                && !owner.matches("java/lang/String|java/(math|time)/.*|kontor/sdk/.*");
        if (mayKeep || name.equals("<init>")) {
            var kept = dataOf(arguments.subList(1, arguments.size()));
            var put = onlyCarries ? kept : kept.read();
            aliases.of(arguments.getFirst().origin())
                    .forEach(origin -> state.putInto(new Value(put, origin, null, List.of()), put));
        }
        return taint == Taint.HOLDER && call.typeSymbol().returnType().isPrimitive() ? Taint.NONE : taint;
    }

    private void link(MethodCode code, InvokeDynamicInstruction call, TaintState state) {
        var arguments = state.pop(MethodCode.slots(call.typeSymbol()));
        var taint = taintOf(arguments);
        var factory = call.bootstrapMethod().owner().displayName();
        var body = factory.equals("LambdaMetafactory")
                        && call.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
                ? MethodCode.of(code.load(target.owner()), target.methodName() + target.lookupDescriptor(), files)
                : null;
        if (body == null || body.signature.startsWith("<init>")) {
            state.produce(
                    call,
                    factory.equals("SwitchBootstraps") ? taint : taint.read(),
                    MethodCode.slots(call.typeSymbol().returnType()));
        } else {
            var lambda = new Value(taint, null, body, arguments);
            lambdas.merge(body, lambda, Value::or);
            state.push(lambda, 1);
        }
    }

    private static void access(MethodCode code, FieldInstruction field, TaintState state) {
        int size = MethodCode.slots(field.typeSymbol());
        switch (field.opcode()) {
            case GETSTATIC -> state.produce(field, Taint.NONE, size);
            // Nothing follows a static field, so everything after it may depend on the secret.
            case PUTSTATIC -> state.decided |= taintOf(state.pop(size)) != Taint.NONE;
            case GETFIELD -> {
                var taint = taintOf(state.pop(1));
                state.produce(field, taint == Taint.HOLDER ? inHolder(code, field) : taint, size);
            }
            default -> {
                var taint = taintOf(state.pop(size));
                boolean staysSecret = taint != Taint.NONE && inHolder(code, field) == Taint.SECRET;
                var owner = state.pop(1).getFirst();
                // An object from outside the rule, such as the business, is not followed either.
                state.decided |= owner.origin() == null && taint != Taint.NONE;
                state.putInto(owner, staysSecret ? Taint.HOLDER : taint);
            }
        }
    }

    private static Taint inHolder(MethodCode code, FieldInstruction field) {
        var name = field.name().stringValue();
        for (var owner = code.load(field.owner().asSymbol()); owner != null; owner = owner.getSuperclass()) {
            if (SecretParts.isSecret(owner, name)) {
                return Taint.SECRET;
            }
            for (var declared : owner.getDeclaredFields()) {
                if (declared.getName().equals(name)) {
                    return mayHold(declared.getGenericType()) ? Taint.HOLDER : Taint.NONE;
                }
            }
        }
        return Taint.HOLDER;
    }

    private static boolean mayHold(Type type) {
        return switch (type) {
            case Class<?> plain -> plain == Object.class || plain.isInterface() || SecretParts.occurIn(plain);
            case ParameterizedType generic ->
                SecretParts.occurIn((Class<?>) generic.getRawType())
                        || Stream.of(generic.getActualTypeArguments()).anyMatch(TaintFlow::mayHold);
            default -> true;
        };
    }
}
