package kontor.node.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.model.Json;
import kontor.sdk.spi.Code;

/** The output of {@code check --edition 2}. */
record EditionChanges(BusinessCode code) {
    List<String> lines() {
        var lines = new ArrayList<String>();
        code.changesInNextEdition().forEach((rule, changes) -> {
            lines.add(rule + (changes.isEmpty() ? ": nothing changes" : ":"));
            changes.forEach((guarantee, how) -> lines.add("  " + guarantee + ": " + how));
        });
        policies().forEach(policy -> lines.add("Edition 2 narrows or refuses this: " + policy));
        lines.add(
                "In edition 2, a new primitive field also needs a @Default or a migration, and rehearsals render emails.");
        lines.add("To keep the present behaviour of a rule, add .without(Rule.Guarantee.NAME) to it.");
        return lines;
    }

    ObjectNode json() {
        var json = Json.object().put("edition", 2);
        var rules = json.putObject("rules");
        code.changesInNextEdition().forEach((rule, changes) -> {
            var ofRule = rules.putObject(rule);
            changes.forEach((guarantee, how) -> ofRule.put(guarantee.name(), how));
        });
        return json.set("policies", Json.of(policies()));
    }

    private List<String> policies() {
        return code.policyWarnings().stream()
                .map(warning -> warning.split(" ", 2))
                .filter(parts -> Code.WIDE_POLICY.is(parts[0]) || Code.CLOCK_IN_POLICY.is(parts[0]))
                .map(parts -> parts[1])
                .toList();
    }
}
