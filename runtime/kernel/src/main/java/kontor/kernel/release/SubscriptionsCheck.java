package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.kernel.model.VerbModel;
import kontor.kernel.model.WebhookWords;
import kontor.kernel.webhook.EventPatterns;
import kontor.sdk.builtin.WebhookSubscription;

/** Finds what partners would no longer get after a deployment, and the renames that they do not notice. */
public final class SubscriptionsCheck {
    private static final int MAX_NAMED = 5;

    private final Manifest before;
    private final Model model;

    /** The subscriptions by the event or field that they lose. */
    private final Map<String, Set<String>> losses = new TreeMap<>();

    /** The subscriptions by the event whose names they keep. */
    private final Map<String, Set<String>> renames = new TreeMap<>();

    SubscriptionsCheck(Manifest before, Model model, Inventory store) {
        this.before = before;
        this.model = model;
        patterns(model, store).forEach(this::check);
    }

    /** Returns the patterns of a store's subscriptions, by id. */
    public static Map<String, List<String>> patterns(Model model, Inventory store) {
        var noun = WebhookSubscription.class.getSimpleName();
        var all = new TreeMap<String, List<String>>();
        if (WebhookWords.sends(model) && store.nouns().contains(noun)) {
            store.rows(noun)
                    .forEach(row -> all.put(
                            row.path("id").asText(),
                            row.path("events")
                                    .valueStream()
                                    .map(JsonNode::asText)
                                    .toList()));
        }
        return all;
    }

    private void check(String subscription, List<String> patterns) {
        var now = EventPatterns.types(model, patterns);
        for (var type : received(patterns)) {
            var verb = model.verb(type);
            if (verb == null || !now.contains(verb.name())) {
                add(losses, type, subscription);
                continue;
            }
            var fields = Objects.requireNonNullElse(before.payload(type, verb.external()), Map.<String, String>of());
            var record = verb.external() ? type : type.split("\\.", 2)[0];
            fields.keySet().stream()
                    .filter(field -> verb.shape().field(field) == null)
                    .forEach(field -> add(losses, record + "." + field, subscription));
            if (!type.equals(verb.name()) || hasRenames(verb.shape(), new TypeNames(fields.toString()))) {
                add(renames, verb.name(), subscription);
            }
        }
    }

    private static boolean hasRenames(Shape shape, TypeNames was) {
        return switch (shape) {
            case Shape.Struct struct ->
                struct.fields().stream()
                        .anyMatch(field -> was.hasField(field.name())
                                ? hasRenames(field.shape(), was.below(field.name()))
                                : field.names().stream().anyMatch(was::hasField));
            case Shape.Choice choice -> choice.aliases().keySet().stream().anyMatch(was::hasConstant);
            case Shape.ListOf(var element) -> hasRenames(element, was);
            case Shape.MapOf(var element) -> hasRenames(element, was);
            default -> false;
        };
    }

    /** Returns the types that patterns have matched so far, in the names of the running release. */
    private Set<String> received(List<String> patterns) {
        var answered =
                before.rules().values().stream().map(Manifest.Rule::answers).collect(Collectors.toSet());
        var events = Stream.concat(
                before.verbs().keySet().stream().filter(verb -> !answered.contains(verb)),
                before.nouns().keySet().stream()
                        .flatMap(noun ->
                                Stream.of(".created", ".updated", ".deleted").map(word -> noun + word)));
        var types = events.filter(type -> patterns.stream().anyMatch(pattern -> matches(pattern, type)))
                .filter(this::mayBeEvent)
                .collect(Collectors.toCollection(TreeSet::new));
        // A trigger is in no manifest. It exists as long as a rule listens to it.
        patterns.stream()
                .filter(pattern -> pattern.split("\\.", -1).length > 2 && !pattern.contains(".by."))
                .forEach(pattern -> types.add(model.lineage().spellings(pattern).stream()
                        .filter(one -> before.payload(one, false) != null)
                        .min(Comparator.comparing(one -> !one.equals(pattern)))
                        .orElse(pattern)));
        return types;
    }

    private boolean mayBeEvent(String type) {
        var verb = model.verb(type);
        return verb == null || verb.kind() == VerbModel.Kind.EVENT;
    }

    private boolean matches(String pattern, String type) {
        return model.lineage().spellings(type).stream()
                .anyMatch(one -> pattern.endsWith("*")
                        ? one.startsWith(pattern.substring(0, pattern.length() - 1))
                        : one.equals(pattern));
    }

    private static void add(Map<String, Set<String>> findings, String place, String subscription) {
        findings.computeIfAbsent(place, _ -> new TreeSet<>()).add(subscription);
    }

    /** Adds the findings to a report. A loss makes it unsafe, unless it is dropped on purpose. */
    void addTo(ChangeReport report) {
        losses.forEach((place, subscriptions) -> {
            var parts = place.split("\\.", 2);
            var problem = "is gone for the partners of " + named(subscriptions) + "; if it was renamed, say @Was";
            report.data().add(new ChangeReport.Data(parts[0], parts[1], problem, subscriptions.size(), false));
        });
        renames.forEach((type, subscriptions) ->
                report.notes().add(type + " is sent in the names that it had so far to " + named(subscriptions)));
    }

    private static String named(Set<String> subscriptions) {
        return (subscriptions.size() == 1 ? "the subscription " : "the subscriptions ")
                + subscriptions.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (subscriptions.size() > MAX_NAMED ? " and more" : "");
    }
}
