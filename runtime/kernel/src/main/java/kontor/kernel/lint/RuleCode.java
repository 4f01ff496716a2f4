package kontor.kernel.lint;

import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.model.DataUse;
import org.jspecify.annotations.Nullable;

/** Reads the code of a rule's lambda, and of the methods of its own business that it calls. */
public final class RuleCode {
    private final ClassFiles classes;

    /**
     * Reads code from class files.
     *
     * @param classes returns the bytes of a class by its internal name, such as {@code com/acme/Shop}, or null if there
     *     is no such class
     */
    public RuleCode(Function<String, byte @Nullable []> classes) {
        this(new ClassFiles(classes));
    }

    RuleCode(ClassFiles classes) {
        this.classes = classes;
    }

    /** Reads the code of a lambda, once for all analyses. */
    public Reading read(Object lambda) {
        var body = body(lambda);
        return new Reading(
                lambda,
                body == null ? null : new ReachableCode(classes::type, body.owner(), body.name(), body.descriptor()));
    }

    /** The code of one lambda. */
    public static final class Reading {
        private final Object lambda;
        private final @Nullable ReachableCode code;

        private Reading(Object lambda, @Nullable ReachableCode code) {
            this.lambda = lambda;
            this.code = code;
        }

        /**
         * Returns the fingerprint of the rule's code. It depends only on the instructions of the body and of the
         * methods of its own package that the body calls, not on line numbers or the rest of the file.
         */
        public String fingerprint() {
            return code == null ? Ids.hash(lambda.getClass().getName()) : Fingerprint.of(code);
        }

        /** Returns null if the code could not be read. */
        @Nullable
        RuleCalls calls(OwnCalls own) {
            return code == null ? null : new RuleCalls(code, captured(lambda), own);
        }

        List<Method> methods() {
            return code == null ? List.of() : code.methods();
        }

        /** Returns the places in the rule's code that would behave differently on replay. */
        public List<DeterminismLint.Finding> findings() {
            return code == null ? List.of() : DeterminismLint.check(code.replayed());
        }

        /**
         * Returns the rule's sends, writes, waits and calls, preceded by {@link Flow#ACCOUNT} if it needs an account.
         */
        public List<Flow.Does> does(Wires wires) {
            if (code == null || code.methods().isEmpty()) {
                return List.of();
            }
            var does = Flow.of(code.methods(), wires);
            if (AuthenticationCheck.isFirstCall(code.methods().getFirst())) {
                does.addFirst(Flow.ACCOUNT);
            }
            return does;
        }
    }

    static @Nullable MethodKey body(Object lambda) {
        return serialForm(lambda) instanceof SerializedLambda form
                ? new MethodKey(form.getImplClass(), form.getImplMethodName(), form.getImplMethodSignature())
                : null;
    }

    private static List<String> captured(Object lambda) {
        return Stream.ofNullable(serialForm(lambda))
                .flatMap(form -> IntStream.range(0, form.getCapturedArgCount()).mapToObj(form::getCapturedArg))
                .filter(value -> value != null && !value.getClass().isHidden())
                .map(value -> DataUse.nameOf(value.getClass()))
                .toList();
    }

    // This is the only reason why rules' lambdas are serializable: the serial form names the method that holds the
    // body.
    private static @Nullable SerializedLambda serialForm(Object lambda) {
        try {
            var replace = lambda.getClass().getDeclaredMethod("writeReplace");
            replace.setAccessible(true);
            return replace.invoke(lambda) instanceof SerializedLambda form ? form : null;
        } catch (ReflectiveOperationException e) {
            // An ordinary class, not a lambda.
            return null;
        }
    }
}
