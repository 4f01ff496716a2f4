package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.sdk.builtin.$;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Event;
import kontor.sdk.words.Field;
import kontor.sdk.words.PayloadField;
import kontor.sdk.words.Verb;
import org.jspecify.annotations.Nullable;

/** Scans class files for the messages that a business waits for, and the fields by which it waits. */
final class WaitScan implements Operands.Interpreter {
    private static final String WORDS = "kontor/sdk/words/";

    private final Wires wires;
    private final List<Wait> waits = new ArrayList<>();
    private final List<Site> sites = new ArrayList<>();
    private final Set<String> mentioned = new TreeSet<>();
    private final Set<String> verbs = new TreeSet<>();
    private @Nullable Field<?, ?> last;
    private boolean uncertain;

    /** A call of {@code next}, {@code upon} or {@code unless} whose message is known. */
    record Wait(String type, List<String> fields, int line) {}

    /** Any such call. Its type is null if it is unknown. */
    record Site(@Nullable String type, Filter filter, int line) {
        boolean mayShareType(Site other) {
            return type == null || other.type == null || type.equals(other.type);
        }
    }

    /** The predicate of a wait. */
    enum Filter {
        /** There is none, or it says what becomes of rejected events. */
        SAFE,
        /** It captures nothing. */
        CONSTANT,
        VARYING
    }

    private record Type(String name) {}

    private record Fields(List<String> names) {}

    WaitScan(Wires wires) {
        this.wires = wires;
    }

    List<Wait> read(MethodModel method) {
        method.code().ifPresent(code -> Operands.follow(code, this));
        return waits;
    }

    /** Reads all methods of the businesses. */
    static WaitScan of(Collection<ClassModel> classes, Wires wires) {
        var scan = new WaitScan(wires);
        classes.forEach(type -> type.methods().forEach(scan::read));
        return scan;
    }

    /** Returns the verbs that the code names, for whatever purpose. */
    Set<String> verbs() {
        return verbs;
    }

    List<Site> sites() {
        return sites;
    }

    /** Whether it has read a wait whose message is unknown. */
    boolean isUncertain() {
        return uncertain;
    }

    /**
     * Returns the types that businesses may wait for. If the message of any wait is unknown, as in a helper that takes
     * it as a parameter, returns all types that their code mentions.
     */
    Set<String> awaited() {
        return uncertain ? mentioned : waits.stream().map(Wait::type).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public Object field(FieldInstruction load) {
        var word = wires.word(load);
        if (word instanceof Verb<?> verb) {
            verbs.add(verb.name());
        }
        return switch (word) {
            case Event<?> event -> mention(event.name());
            case Field<?, ?> field -> {
                last = field;
                yield field;
            }
            case PayloadField<?, ?> field -> field;
            case null, default -> Operands.UNKNOWN;
        };
    }

    private Type mention(String type) {
        mentioned.add(type);
        return new Type(type);
    }

    @Override
    public Object call(InvokeInstruction call, List<Object> arguments, int line) {
        noteLink(MethodKey.of(call), line);
        var result = call.typeSymbol().returnType().descriptorString();
        var owner = call.owner().asInternalName();
        switch (owner + "." + call.name().stringValue()) {
            case "kontor/sdk/Do.next", "kontor/sdk/Do.upon", "kontor/sdk/Do.unless" ->
                note(arguments.get(0), arguments.get(1), filter(call, arguments), line);
            case "kontor/sdk/Unless.or" -> note(arguments.get(1), arguments.get(2), Filter.SAFE, line);
            case WORDS + "WaitFilter.keepingOthers", WORDS + "WaitFilter.droppingOthers" -> {
                return Filter.SAFE;
            }
            case "kontor/sdk/Do.about" -> {
                return new Fields(List.of(Condition.SUBJECT));
            }
            default -> {
                if (owner.startsWith(WORDS) && result.endsWith("/Trigger;")) {
                    return edge(arguments.getFirst());
                }
                if (owner.startsWith(WORDS) && result.endsWith("/Condition;")) {
                    return new Fields(
                            arguments.stream().flatMap(WaitScan::fields).toList());
                }
            }
        }
        return Operands.UNKNOWN;
    }

    @Override
    public Object dynamic(InvokeDynamicInstruction call, List<Object> captured) {
        MethodKey.handles(call).forEach(method -> noteLink(method, 0));
        return captured.isEmpty() ? Filter.CONSTANT : Operands.UNKNOWN;
    }

    private static Filter filter(InvokeInstruction wait, List<Object> arguments) {
        if (!wait.type().stringValue().contains("kontor/sdk/Lambdas$Test")) {
            return Filter.SAFE;
        }
        return arguments.get(2) instanceof Filter known ? known : Filter.VARYING;
    }

    private Object edge(Object receiver) {
        if (receiver instanceof Field<?, ?> field) {
            return mention(Model.written(field.noun().name(), field.name()));
        }
        // As in becomes(early ? A : B).
        if (last != null) {
            edge(last);
        }
        return Operands.UNKNOWN;
    }

    private void noteLink(MethodKey method, int line) {
        if (method.collectsOrder()) {
            verbs.addAll(List.of($.CheckoutLink.request.name(), $.Refund.process.name()));
        }
        if (method.waitsForLink()) {
            note(mention($.CheckoutLink.closed.name()), new Fields(List.of(Condition.SUBJECT)), Filter.SAFE, line);
        }
    }

    private void note(Object message, Object condition, Filter filter, int line) {
        sites.add(new Site(message instanceof Type type ? type.name() : null, filter, line));
        if (message instanceof Type(var name)) {
            waits.add(new Wait(name, fields(condition).toList(), line));
        } else {
            uncertain = true;
        }
    }

    private static Stream<String> fields(Object value) {
        return switch (value) {
            case Field<?, ?> field -> Stream.of(field.name());
            case PayloadField<?, ?> field -> Stream.of(field.name());
            case Fields(var names) -> names.stream();
            case Operands.Array(var elements) -> elements.stream().flatMap(WaitScan::fields);
            default -> Stream.empty();
        };
    }
}
