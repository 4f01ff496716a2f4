package kontor.node.simulation;

import static kontor.node.simulation.Promise.SUBSCRIBERS_GET_EVERY_EVENT;
import static kontor.node.simulation.Promise.WEBHOOK_IDS_ARE_UNIQUE;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.node.simulation.Partners.Hook;
import kontor.node.simulation.Promise.Broken;
import org.jspecify.annotations.Nullable;

/** Compares the webhooks that the subscriber has accepted with the message log. */
final class SubscriberVerdict {
    private final History history;
    private final Outcomes outcomes;
    private final Consumer<Broken> found;

    SubscriberVerdict(History history, Outcomes outcomes, Consumer<Broken> found) {
        this.history = history;
        this.outcomes = outcomes;
        this.found = found;
    }

    void check() {
        var all = history.partners.hooks();
        var hooks = IntStream.range(0, all.size())
                .filter(i -> history.lostHooks.stream().noneMatch(lost -> lost.from() <= i && i < lost.to()))
                .mapToObj(all::get)
                .toList();
        // The log has the message that a write causes before the shard accepts it, so it shows no order between the two
        // kinds.
        for (var member : History.MEMBERS) {
            eventsAbout(member, SubscriberVerdict::isCaused, hooks);
            eventsAbout(member, type -> !isCaused(type), hooks);
        }
        ids(all);
    }

    private void eventsAbout(String member, Predicate<String> types, List<Hook> hooks) {
        var expected = outcomes.messages.stream()
                .filter(logged -> logged.position() > history.subscribedAt)
                .map(LoggedMessage::message)
                .filter(message -> message.subject().equals(member) && isSubscribed(message))
                .filter(message -> types.test(message.type()))
                .map(message -> firstName(message.type()) + " " + message.id())
                .toList();
        var taken = hooks.stream()
                .map(Hook::body)
                .filter(body -> body.get("subject").asText().equals(member))
                .filter(body -> types.test(body.get("type").asText()))
                .map(body -> body.get("type").asText() + " " + body.get("id").asText())
                .distinct()
                .toList();
        if (!taken.equals(expected)) {
            found.accept(SUBSCRIBERS_GET_EVERY_EVENT.broken("expected " + expected + ", but it took " + taken));
        }
    }

    private static boolean isCaused(String type) {
        return type.endsWith(".updated");
    }

    private static String firstName(String type) {
        return type.replace("Patron.", "Member.").replace(".earliest", ".first");
    }

    private boolean isSubscribed(Message message) {
        var type = firstName(message.type());
        return history.subscribed.contains(type)
                || (history.subscribed.contains("Member.*") && type.startsWith("Member.") && !type.endsWith(".quote"));
    }

    // Each change of a member has a name of its own. A change that is made again after a restore is the same event.
    private void ids(List<Hook> hooks) {
        var first = new HashMap<String, Hook>();
        for (var hook : hooks) {
            var other = nameIn(hook) == null ? null : first.putIfAbsent(hook.id(), hook);
            if (other != null && !Objects.equals(nameIn(other), nameIn(hook))) {
                found.accept(WEBHOOK_IDS_ARE_UNIQUE.broken(hook.body() + " has the id of " + other.body()));
            }
        }
    }

    private static @Nullable String nameIn(Hook hook) {
        return Job.of(hook.body().get("data")).name();
    }
}
