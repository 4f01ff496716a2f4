package kontor.kernel.run.replay;

import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.run.replay.TaintState.Taint;
import kontor.kernel.run.replay.TaintState.Value;
import org.jspecify.annotations.Nullable;

/** The objects that may contain each other, by the instructions that made them. What is put into one can be read through the others. */
final class TaintAliases {
    private static final Pattern CONTAINER = Pattern.compile(
            "\\[.*|Ljava/(lang/(Object|StringB.*)|io/.*|util/.*(Map|List|Set|Collection|Deque|Properties));|L(?!java/|kontor/sdk/).*");

    private final Map<Object, Set<Object>> groups = new HashMap<>();

    /** Notes that a library's method has had these objects in its hands. */
    void join(InvokeInstruction call, List<Value> arguments) {
        var group = Stream.concat(
                        Stream.of(call),
                        arguments.stream()
                                .filter(one -> one.taint() != Taint.HOLDER)
                                .map(Value::origin))
                .filter(TaintAliases::isContainer)
                .flatMap(origin -> of(origin).stream())
                .collect(Collectors.toSet());
        group.forEach(origin -> groups.put(origin, group));
    }

    /** Returns an object together with its aliases. */
    Set<Object> of(@Nullable Object origin) {
        return origin == null ? Set.of() : groups.getOrDefault(origin, Set.of(origin));
    }

    private static boolean isContainer(@Nullable Object origin) {
        return switch (origin) {
            case NewObjectInstruction made ->
                CONTAINER
                        .matcher(made.className().asSymbol().descriptorString())
                        .matches();
            case InvokeInstruction call ->
                CONTAINER
                        .matcher(call.typeSymbol().returnType().descriptorString())
                        .matches();
            case NewReferenceArrayInstruction _ -> true;
            case null, default -> false;
        };
    }
}
