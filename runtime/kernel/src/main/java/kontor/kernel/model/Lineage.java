package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The names that one thing has had, and the lineages of its parts. The root has nouns and rules; a noun has fields and
 * verbs; a field has fields or constants. Things with one name and no backfill are omitted.
 *
 * <p>The store keeps the union of the lineages that all releases have declared. Old code therefore learns the new
 * names, a rollback finds its data, and rows keep the default that they were given.
 *
 * @param names oldest first
 * @param backfill a field's value in stored data that lacks it, as JSON text
 * @param parts the parts that have a lineage
 */
public record Lineage(List<String> names, @Nullable String backfill, List<Lineage> parts) {
    /** A root with nothing below it. */
    public static final Lineage NONE = new Lineage(List.of(""), null, List.of());

    // No Java name begins with one of these.
    private static final String VERB = ".";
    static final String CONSTANT = "=";
    private static final String REPLY = ">";
    private static final String BUSINESS = ":";

    /** The part of a field that has had a migration. Its backfill only keeps it from being omitted. */
    private static final Lineage MIGRATED = new Lineage(List.of("!"), "true", List.of());

    /** Noun, then verb or field, then the other noun of a relation, or an edge with its value. */
    private static final Pattern TYPE =
            Pattern.compile("([^.]+)\\.([^.]+)(?:\\.by\\.([^.(]+)|\\.(\\w+)(?:\\((.*)\\))?)?");

    static Lineage named(List<String> names) {
        return new Lineage(names, null, List.of());
    }

    static Lineage ofBusiness(List<String> names) {
        return named(names.stream().map(name -> BUSINESS + name).toList());
    }

    static Lineage ofShape(Shape shape) {
        return of(List.of(""), null, shape);
    }

    static Lineage ofNoun(List<String> names, Shape.Struct shape) {
        return of(names, null, shape);
    }

    static Lineage ofVerb(List<String> nounNames, List<String> names, VerbModel verb) {
        var own = of(names.stream().map(name -> VERB + name).toList(), null, verb.shape());
        var reply = verb.reply();
        return named(nounNames).with(reply == null ? own : own.with(of(List.of(REPLY), null, reply)));
    }

    private static Lineage of(List<String> names, @Nullable JsonNode backfill, Shape shape) {
        var lineage = new Lineage(names, backfill == null ? null : Json.text(backfill), List.of());
        return partsOf(shape).reduce(lineage, Lineage::with);
    }

    private static Lineage ofField(FieldShape field) {
        var lineage = of(field.names(), field.evolution().backfill(), field.shape());
        return field.evolution().fill() == null ? lineage : lineage.with(MIGRATED);
    }

    private static Stream<Lineage> partsOf(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct -> struct.fields().stream().map(Lineage::ofField);
            case Shape.Choice choice ->
                choice.aliases().entrySet().stream()
                        .map(alias -> named(List.of(CONSTANT + alias.getKey(), CONSTANT + alias.getValue())));
            case Shape.ListOf(var element) -> partsOf(element);
            case Shape.MapOf(var element) -> partsOf(element);
            default -> Stream.empty();
        };
    }

    /** Adds a part, merging it with the parts that share a name with it. */
    Lineage with(Lineage part) {
        if (part.names.size() == 1 && part.backfill == null && part.parts.isEmpty()) {
            return this;
        }
        var shared = parts.stream()
                .filter(known -> !Collections.disjoint(known.names, part.names))
                .toList();
        var all = new ArrayList<>(parts);
        all.removeAll(shared);
        all.add(Stream.concat(shared.stream(), Stream.of(part))
                .reduce(Lineage::then)
                .orElseThrow());
        return new Lineage(names, backfill, List.copyOf(all));
    }

    /** Merges a later lineage of the same thing into this one. First names and backfills are kept. */
    public Lineage then(Lineage later) {
        var all = Stream.concat(names.stream(), later.names.stream()).distinct().toList();
        return later.parts.stream()
                .reduce(new Lineage(all, backfill == null ? later.backfill : backfill, parts), Lineage::with);
    }

    Lineage withoutBackfills() {
        return new Lineage(
                names, null, parts.stream().map(Lineage::withoutBackfills).toList());
    }

    /** Returns the part that has had this name, or a lineage of this name alone if there is none. */
    public Lineage part(String name) {
        for (var part : parts) {
            if (part.names.contains(name)) {
                return part;
            }
        }
        return named(List.of(name));
    }

    /** Returns the part that has had one of these names, or null if there is none. */
    @Nullable
    Lineage partWithAny(List<String> wanted) {
        return parts.stream()
                .filter(part -> !Collections.disjoint(part.names, wanted))
                .findFirst()
                .orElse(null);
    }

    /** Returns all names that a business has had. Call it on the root. */
    public List<String> namesOfBusiness(String business) {
        return part(BUSINESS + business).names.stream()
                .map(name -> name.substring(BUSINESS.length()))
                .toList();
    }

    /** Returns all names that a message type may have had. Call it on the root. */
    public List<String> spellings(String type) {
        var match = parts.isEmpty() ? null : TYPE.matcher(type);
        if (match == null || !match.matches()) {
            return List.of(type);
        }
        var noun = part(match.group(1));
        if (match.group(4) == null) {
            var verbs = product(noun.names, noun.part(VERB + match.group(2)).names, name -> name);
            return match.group(3) == null ? verbs : product(verbs, part(match.group(3)).names, name -> ".by." + name);
        }
        var field = noun.part(match.group(2));
        var edges = product(noun.names, field.names, name -> "." + name + "." + match.group(4));
        return match.group(5) == null
                ? edges
                : product(edges, field.part(CONSTANT + match.group(5)).names, name -> "(" + name.substring(1) + ")");
    }

    private static List<String> product(List<String> heads, List<String> names, UnaryOperator<String> tail) {
        return heads.stream()
                .flatMap(head -> names.stream().map(name -> head + tail.apply(name)))
                .toList();
    }

    // --- applying the lineage to a model

    NounModel applyTo(NounModel noun) {
        var own = part(noun.name());
        return new NounModel(
                noun.name(), noun.noun(), own.applyTo(noun.shape()), noun.fact(), noun.business(), own.names);
    }

    VerbModel applyTo(VerbModel verb) {
        var own = partOf(verb);
        var reply = verb.reply() == null ? null : own.part(REPLY).applyTo(verb.reply());
        return new VerbModel(
                verb.name(), verb.kind(), own.applyTo(verb.shape()), verb.subject(), reply, verb.external());
    }

    Lineage partOf(VerbModel verb) {
        var words = verb.name().split("\\.", -1);
        // Messages that cannot come from outside carry their entity.
        return verb.external() ? part(words[0]).part(VERB + words[1]) : part(words[0]);
    }

    private Shape.Struct applyTo(Shape.Struct struct) {
        if (parts.isEmpty()) {
            return struct;
        }
        var taken = struct.fields().stream().map(FieldShape::name).toList();
        return new Shape.Struct(
                struct.type(),
                struct.fields().stream()
                        .map(field -> part(field.name()).applyTo(field, taken))
                        .toList(),
                struct.open());
    }

    private FieldShape applyTo(FieldShape field, List<String> taken) {
        var shape = applyToValue(field.shape());
        var own = names.stream()
                .filter(name -> name.equals(field.name()) || !taken.contains(name))
                .toList();
        var fallback = field.evolution().fallback();
        var kept = backfill == null ? null : Fit.known(Json.parse(backfill), shape, "");
        var fill = field.evolution().fill() == null && field.required() && parts.contains(MIGRATED)
                ? Shape.Fill.REMOVED
                : field.evolution().fill();
        return field.with(
                shape, new Shape.Evolution(own, fallback, kept != null && kept.fits() ? kept.value() : fallback, fill));
    }

    private Shape applyToValue(Shape shape) {
        return switch (shape) {
            case Shape.Struct struct -> applyTo(struct);
            case Shape.ListOf(var element) -> new Shape.ListOf(applyToValue(element));
            case Shape.MapOf(var element) -> new Shape.MapOf(applyToValue(element));
            case Shape.Choice choice -> {
                var aliases = new TreeMap<>(choice.aliases());
                choice.names()
                        .forEach(name -> part(CONSTANT + name)
                                .names
                                .forEach(other -> aliases.putIfAbsent(other.substring(1), name)));
                choice.names().forEach(aliases::remove);
                yield new Shape.Choice(choice.names(), aliases);
            }
            default -> shape;
        };
    }

    // --- one thing, one name at a time

    /**
     * Refuses (KON-1115) a model in which two things have names from one lineage, because their stored data could not
     * be told apart.
     */
    public void refuseAmbiguity(Model model) {
        refuseShared("the nouns", model.nouns().stream().map(NounModel::name).toList(), name -> part(name).names);
        refuseShared("the rules", model.rules().stream().map(RuleModel::name).toList(), name -> part(name).names);
        var verbs = model.verbs().stream().filter(VerbModel::external).toList();
        refuseShared("the verbs", verbs.stream().map(VerbModel::name).toList(), this::spellings);
        model.nouns().forEach(noun -> part(noun.name()).refuseAmbiguity(noun.shape()));
        verbs.forEach(verb -> partOf(verb).refuseAmbiguity(verb.shape()));
    }

    private void refuseAmbiguity(Shape shape) {
        switch (shape) {
            case Shape.Struct struct -> {
                refuseShared(
                        "in " + struct.word() + ", the components",
                        struct.fields().stream().map(FieldShape::name).toList(),
                        name -> part(name).names);
                struct.fields().forEach(field -> part(field.name()).refuseAmbiguity(field.shape()));
            }
            case Shape.ListOf(var element) -> refuseAmbiguity(element);
            case Shape.MapOf(var element) -> refuseAmbiguity(element);
            default -> {
                // A constant may reuse an earlier name.
            }
        }
    }

    private static void refuseShared(String things, List<String> present, Function<String, List<String>> names) {
        for (var name : present) {
            for (var other : names.apply(name)) {
                if (!other.equals(name) && present.contains(other)) {
                    throw new KontorException(
                            Code.NAME_REUSED,
                            things + " " + name + " and " + other
                                    + " are the same according to a @Was in this or an earlier release; give the new one a name that was never used");
                }
            }
        }
    }
}
