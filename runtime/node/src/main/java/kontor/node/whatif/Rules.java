package kontor.node.whatif;

import java.util.Map;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.release.Manifest;
import kontor.kernel.run.EmbedRule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.EachPage;
import org.apache.commons.collections4.map.LRUMap;
import org.jspecify.annotations.Nullable;

/** Attributes the work of built-in rules, such as an invoice or a mail, to the rule of the business that has asked for it. */
final class Rules {
    /** A built-in run's messages follow it closely, or else count for its own rule. */
    private static final int REMEMBERED = 100_000;

    private final Map<String, String> askers = new LRUMap<>(REMEMBERED, 16);

    /** Whether a rule only keeps embeddings or subscribers up to date. A copy has neither. */
    static boolean isUpkeep(String rule) {
        return rule.equals(EmbedRule.NAME) || rule.startsWith(Names.SUBSCRIPTION_RULES);
    }

    /** Returns the run that has caused a message; null for a message from outside. */
    static @Nullable String parent(Message message) {
        if (message.type().equals(EachPage.TYPE)) {
            return message.id().substring(0, message.id().indexOf('.'));
        }
        return isCaused(message) && message.cause() != null ? message.cause().run() : null;
    }

    private static boolean isCaused(Message message) {
        return message.source().equals(Message.RUNS) || message.source().equals(Message.DB);
    }

    /** Returns the index of the step that has caused a message; -1 for a message from outside. */
    static int step(Message message) {
        if (message.type().equals(EachPage.TYPE)) {
            return Integer.parseInt(message.id().split("\\.", 3)[1]);
        }
        return message.cause() == null || message.cause().step() == null
                ? -1
                : message.cause().step();
    }

    /** Returns the rule for which a run counts. */
    String of(RunRecord run, Message message) {
        if (!Manifest.isBuiltIn(run.rule())) {
            return run.rule();
        }
        var parent = parent(message);
        var cause = parent == null || message.cause() == null
                ? null
                : message.cause().rule();
        var asker = askers.getOrDefault(run.id(), askers.getOrDefault(parent, cause == null ? run.rule() : cause));
        askers.put(run.id(), asker);
        return asker;
    }
}
