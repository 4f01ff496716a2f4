package kontor.kernel.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Message;
import kontor.kernel.model.FirstNames;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.VerbModel;
import kontor.kernel.webhook.EventPatterns;

/**
 * The names in which a subscription gets its events. Before each deployment, whatever has more than one name is pinned to
 * the one that the partner has been getting. Anything else has its current name.
 *
 * @param types a lineage for each type, with one name for the type and for each of its pinned parts
 */
public record PartnerNames(List<Lineage> types) {
    /** The names of a subscription that has seen no rename. */
    public static final PartnerNames CURRENT = new PartnerNames(List.of());

    /** Rewrites a message, which is in the model's names, for a subscription with these patterns. */
    public Message spell(Model model, List<String> patterns, Message message) {
        var verb = model.verb(message.type());
        if (verb == null) {
            return message;
        }
        var pinned = type(model, patterns, verb, verb.name());
        return message.as(pinned.names().getFirst(), FirstNames.value(pinned, verb.shape(), message.data()));
    }

    /** Returns the names that the subscription keeps when a model replaces the release of this manifest. */
    public PartnerNames across(Manifest before, Model model, List<String> patterns) {
        var all = new ArrayList<>(types);
        for (var type : EventPatterns.types(model, patterns)) {
            var verb = Objects.requireNonNull(model.verb(type));
            var spellings = model.lineage().spellings(type);
            var was = spellings.stream()
                    .filter(one -> before.payload(one, verb.external()) != null)
                    .findFirst()
                    .orElse(type);
            var known = type(model, patterns, verb, was);
            var next = FirstNames.pinned(
                    known, verb.shape(), new TypeNames(String.valueOf(before.payload(was, verb.external()))));
            if (all.contains(known)) {
                all.set(all.indexOf(known), next);
            } else if (spellings.size() > 1 || !next.parts().isEmpty()) {
                all.add(next);
            }
        }
        return new PartnerNames(List.copyOf(all));
    }

    /** A pattern decides the name as far as it spells it, so a partner moves to the new names by subscribing to them. */
    private Lineage type(Model model, List<String> patterns, VerbModel verb, String unpinned) {
        var spellings = model.lineage().spellings(verb.name());
        var exact = patterns.stream().filter(spellings::contains).findFirst();
        var prefix = patterns.stream()
                .filter(pattern -> pattern.endsWith(".*"))
                .map(pattern -> pattern.substring(0, pattern.length() - 1))
                .filter(noun -> spellings.stream().anyMatch(one -> one.startsWith(noun)))
                .findFirst();
        var allowed = exact.map(List::of)
                .orElseGet(() -> spellings.stream()
                        .filter(one -> one.startsWith(prefix.orElse("")))
                        .toList());
        var name = exact.or(() -> prefix.map(noun -> noun + unpinned.substring(unpinned.indexOf('.') + 1)))
                .orElse(unpinned);
        return types.stream()
                .filter(type -> allowed.contains(type.names().getFirst()))
                .findFirst()
                .orElseGet(() -> new Lineage(List.of(name), null, List.of()));
    }
}
