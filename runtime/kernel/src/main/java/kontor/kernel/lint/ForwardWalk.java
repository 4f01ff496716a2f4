package kontor.kernel.lint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.SwitchCase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The order in which a scan visits the instructions of a method: forwards, and each loop twice. */
final class ForwardWalk {
    private ForwardWalk() {}

    static void over(CodeModel body, Consumer<CodeElement> visitor) {
        var elements = body.elementList();
        var passed = new HashMap<Label, Integer>();
        var looped = new HashSet<Label>();
        for (int i = 0; i < elements.size(); i++) {
            visitor.accept(elements.get(i));
            if (elements.get(i) instanceof LabelTarget target) {
                passed.put(target.label(), i);
            } else if (elements.get(i) instanceof BranchInstruction jump
                    && passed.get(jump.target()) instanceof Integer start
                    && start < i
                    && looped.add(jump.target())) {
                i = start - 1;
            }
        }
    }

    /** Returns where a switch may continue. */
    static List<Label> targets(Label otherwise, List<SwitchCase> cases) {
        return Stream.concat(Stream.of(otherwise), cases.stream().map(SwitchCase::target))
                .toList();
    }
}
