package kontor.kernel.lint;

import java.lang.classfile.instruction.FieldInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.RuleModel;
import org.jspecify.annotations.Nullable;

/** Collects what the code of each rule shows, while the model is built. */
final class RuleFacts {
    private final RuleCode code;
    private final Wires wires;
    private final List<DeterminismLint.Finding> findings = new ArrayList<>();
    private final Map<String, Facts> byFingerprint = new HashMap<>();
    private final Map<String, CheckThenAct.Finding> races = new HashMap<>();
    private final Map<String, Object> lambdas = new HashMap<>();
    private final Map<String, List<String>> mistakes = new HashMap<>();
    private final UndoScan undos = new UndoScan();

    record Facts(List<Flow.Does> does, Set<String> words, List<WaitScan.Wait> waits) {
        static final Facts NONE = new Facts(List.of(), Set.of(), List.of());
    }

    RuleFacts(RuleCode code, Wires wires) {
        this.code = code;
        this.wires = wires;
    }

    /** Reads a rule's lambda, and returns its fingerprint. */
    String read(String rule, Object lambda) {
        lambdas.put(rule, lambda);
        var reading = code.read(lambda);
        var fingerprint = analyze(reading);
        if (!rule.startsWith(BuiltIn.class.getSimpleName() + ".")) {
            var captured = CapturedChanges.in(reading.methods()).stream().map(change -> change.warning(rule));
            mistakes.put(
                    rule,
                    Stream.concat(captured, UnthrownRefusals.in(rule, reading.methods()).stream())
                            .toList());
        }
        return fingerprint;
    }

    private String analyze(RuleCode.Reading rule) {
        var words = new TreeSet<String>();
        var waits = new ArrayList<WaitScan.Wait>();
        for (var method : rule.methods()) {
            waits.addAll(new WaitScan(wires).read(method.model()));
            method.model()
                    .code()
                    .ifPresent(code -> code.forEach(element -> {
                        var word = element instanceof FieldInstruction load ? word(load) : null;
                        if (word != null) {
                            words.add(word);
                        }
                    }));
        }
        findings.addAll(rule.findings());
        var fingerprint = rule.fingerprint();
        byFingerprint.put(fingerprint, new Facts(rule.does(wires), words, waits));
        races.computeIfAbsent(fingerprint, _ -> rule.checkThenAct());
        undos.read(fingerprint, rule.methods());
        return fingerprint;
    }

    List<String> mistakes(RuleModel rule) {
        return mistakes.getOrDefault(rule.name(), List.of());
    }

    UndoScan undos() {
        return undos;
    }

    private @Nullable String word(FieldInstruction load) {
        var type = load.type().stringValue();
        var noun = type.startsWith("L") ? wires.noun(type.substring(1, type.length() - 1)) : null;
        return noun == null
                ? wires.verb(load.owner().asInternalName(), load.name().stringValue())
                : noun;
    }

    List<DeterminismLint.Finding> findings() {
        return findings;
    }

    Facts of(RuleModel rule) {
        return byFingerprint.getOrDefault(rule.fingerprint(), Facts.NONE);
    }

    CheckThenAct.@Nullable Finding race(RuleModel rule) {
        return races.get(rule.fingerprint());
    }

    @Nullable
    Object lambda(RuleModel rule) {
        return lambdas.get(rule.name());
    }
}
