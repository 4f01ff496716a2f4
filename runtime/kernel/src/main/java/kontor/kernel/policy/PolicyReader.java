package kontor.kernel.policy;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.Policy;
import kontor.sdk.builtin.API;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.PolicyClause;
import kontor.sdk.spi.PolicyClause.Access;
import kontor.sdk.spi.PolicyClause.Option;
import kontor.sdk.spi.PolicyClause.SubjectCheck;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;

/** Turns one policy into grants. Refuses (KON-1135) whatever does not fit the release, so that no restriction is silently ignored. */
final class PolicyReader {
    private static final Pattern ROLE = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}_-]{0,63}");

    /** The built-in roles, and the permissions that serve as roles. */
    private static final Set<String> RESERVED =
            Set.of("admin", "operator", "writer", "reader", "monitor", "read", "write", "operate", "administer");

    private static final Set<Class<?>> INSTANTS = Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class);

    private final Model model;
    private final String name;
    private final @Nullable String role;

    private PolicyReader(Model model, String name, @Nullable String role) {
        this.model = model;
        this.name = name;
        this.role = role;
    }

    static List<Grant> read(Model model, String name, Policy policy) {
        var reader = new PolicyReader(model, name, policy.role());
        reader.checkRole();
        var grants = new ArrayList<Grant>();
        for (var clause : policy.clauses()) {
            // The types of Policy let a restriction follow only its own kind of grant.
            grants.add(
                    switch (clause) {
                        case PolicyClause.Rows rows -> reader.rows(rows);
                        case PolicyClause.Whose whose -> reader.with((Grant.Rows) grants.removeLast(), whose);
                        case PolicyClause.Only only -> reader.with((Grant.Rows) grants.removeLast(), only);
                        case PolicyClause.Bound bound -> reader.with((Grant.Rows) grants.removeLast(), bound);
                        case Option option -> reader.with((Grant.Rows) grants.removeLast(), option);
                        case PolicyClause.Sends sends -> reader.sends(sends);
                        case PolicyClause.Fixing fixing -> reader.with((Grant.Sends) grants.removeLast(), fixing);
                        case PolicyClause.About about -> reader.with((Grant.Sends) grants.removeLast(), about);
                        case SubjectCheck check -> reader.with((Grant.Sends) grants.removeLast(), check);
                    });
        }
        grants.forEach(reader::refusePersonalCondition);
        return grants;
    }

    private void checkRole() {
        if (role != null && !ROLE.matcher(role).matches()) {
            throw invalid("is for the role '" + role + "'; expected a name of up to 64 letters, digits, - and _");
        }
        if (role != null && RESERVED.contains(role.toLowerCase(Locale.ROOT))) {
            throw invalid("is for the role '" + role + "', which is built in and covers all rows; choose another name");
        }
    }

    // --- rows

    private Grant rows(PolicyClause.Rows rows) {
        var noun = noun(rows.noun());
        if (rows.access() != Access.READS && role == null) {
            throw invalid("lets anyone write " + noun.name()
                    + "; let them send a verb instead, whose rule decides what is written");
        }
        try {
            return new Grant.Rows(
                    name,
                    role,
                    noun,
                    rows.access(),
                    Filters.of(noun, rows.where()),
                    List.of(),
                    null,
                    List.of(),
                    Set.of());
        } catch (KontorException e) {
            throw invalid("has a condition on " + noun.name() + " that does not fit: " + e.getMessage());
        }
    }

    private NounModel noun(Noun<?> word) {
        var noun = model.noun(word.type());
        if (noun == null) {
            throw invalid("names " + word.name() + ", which no loaded vocabulary declares; add the vocabulary's jar");
        }
        return noun;
    }

    private Grant with(Grant.Rows rows, PolicyClause.Whose whose) {
        var field = claimed(rows.noun().name(), rows.noun().shape(), whose.field(), whose.claim(), whose.isExact());
        return rows.withClaimed(plus(rows.claimed(), field));
    }

    private Grant with(Grant.Rows rows, PolicyClause.Only only) {
        if (!rows.reads()) {
            throw invalid("has only(...) after creates($." + rows.noun().name()
                    + "), but a new row has all fields; restrict their values with creates(noun, where(...))");
        }
        var fields = new TreeSet<>(Objects.requireNonNullElse(rows.only(), Set.<String>of()));
        for (var field : only.fields()) {
            if (rows.noun().field(field) == null) {
                throw unknown(rows.noun().name(), rows.noun().shape(), field);
            }
            fields.add(Translation.path(rows.noun().shape(), field));
        }
        return rows.withOnly(fields);
    }

    private Grant with(Grant.Rows rows, PolicyClause.Bound bound) {
        var noun = rows.noun();
        var shape = shape(noun.name(), noun.shape(), bound.field());
        if (!(shape instanceof Shape.Time time && INSTANTS.contains(time.type()))) {
            throw invalid("compares '" + bound.field() + "' of " + noun.name() + ", which is " + shape.word()
                    + ", with the time of the request; expected an Instant, an OffsetDateTime or a ZonedDateTime");
        }
        var bounds = plus(
                rows.bounds(), new PolicyClause.Bound(Translation.path(noun.shape(), bound.field()), bound.isEnd()));
        return rows.withBounds(bounds);
    }

    private Grant with(Grant.Rows rows, Option option) {
        var options = EnumSet.of(option);
        options.addAll(rows.options());
        if (option == Option.WITH_CHANGES && !rows.writes()) {
            throw invalid("has withChanges() on a grant that changes no "
                    + rows.noun().name() + "; put it after writes(...)");
        }
        if (!rows.reads() || options.containsAll(Set.of(Option.WITH_HISTORY, Option.WITHOUT_HISTORY))) {
            throw invalid("chooses the history of " + rows.noun().name()
                    + " twice or after creates(...); choose it once, after reads(...) or writes(...)");
        }
        return rows.withOptions(options);
    }

    // The condition of a write is stored in its message, where erasure would not reach a personal value.
    private void refusePersonalCondition(Grant grant) {
        if (grant instanceof Grant.Rows rows && rows.writes()) {
            var layout = model.personal().ofNoun(rows.noun().name());
            rows.decidingFields()
                    .filter(field -> layout != null && layout.covers(field))
                    .findFirst()
                    .ifPresent(field -> {
                        throw invalid("allows writing " + rows.noun().name() + " depending on '" + field
                                + "', which is personal data; use a field that is not, such as the owner's id");
                    });
        }
    }

    // --- verbs

    private Grant sends(PolicyClause.Sends sends) {
        var verb = model.verb(sends.verb().name());
        if (verb == null || !verb.external() || verb.shape().type() == API.Called.class) {
            throw invalid("sends " + sends.verb().name()
                    + ", which callers cannot send; expected a declared verb of a loaded vocabulary");
        }
        return new Grant.Sends(name, role, verb, List.of(), Map.of(), SubjectCheck.NOT_FOREIGN);
    }

    private Grant with(Grant.Sends sends, PolicyClause.Fixing fixing) {
        var field = claimed(sends.verb().name(), sends.verb().shape(), fixing.component(), fixing.claim(), false);
        if (field.isList()) {
            throw invalid("fixes '" + field.path() + "' of " + sends.verb().name() + ", which is "
                    + field.shape().word() + "; expected a single text");
        }
        if (sends.fixes(field.path())) {
            throw invalid("fixes '" + field.path() + "' of " + sends.verb().name() + " twice; keep one");
        }
        return new Grant.Sends(name, role, sends.verb(), plus(sends.claimed(), field), sends.about(), sends.subject());
    }

    private Grant with(Grant.Sends sends, PolicyClause.About about) {
        var verb = sends.verb();
        var component = about.component().isEmpty() ? verb.subject() : about.component();
        if (component == null) {
            throw invalid(
                    "sends " + verb.name() + " about " + about.noun().name()
                            + ", but the verb has no subject; mark a component with @Subject, or name one: about(\"component\", noun)");
        }
        var shape = shape(verb.name(), verb.shape(), component);
        if (!(shape instanceof Shape.Text || shape instanceof Shape.ListOf(Shape.Text _))) {
            throw invalid("takes '" + component + "' of " + verb.name() + " for an id, but it is " + shape.word()
                    + "; expected a text or a list of texts");
        }
        var all = new TreeMap<>(sends.about());
        var earlier =
                all.put(Translation.path(verb.shape(), component), new Grant.About(noun(about.noun()), about.reach()));
        if (earlier != null && earlier.reach() != about.reach()) {
            throw twice(sends, component);
        }
        return new Grant.Sends(name, role, verb, sends.claimed(), all, sends.subject());
    }

    private Grant with(Grant.Sends sends, SubjectCheck check) {
        var verb = sends.verb();
        if (sends.subject() != SubjectCheck.NOT_FOREIGN) {
            throw twice(sends, "the subject");
        }
        if (check == SubjectCheck.NEW_ID && (verb.subject() == null || sends.noun(model) == null)) {
            throw invalid("sends " + verb.name()
                    + " about a new id; expected a verb with a @Subject, of a noun that has rows");
        }
        return new Grant.Sends(name, role, verb, sends.claimed(), sends.about(), check);
    }

    private KontorException twice(Grant.Sends sends, String component) {
        return invalid("restricts " + component + " of " + sends.verb().name()
                + " in two ways; keep one, or repeat sends(...) to allow either");
    }

    // --- claims

    private ClaimedField claimed(String target, Shape.Struct record, String path, String claim, boolean isExact) {
        var current = Translation.path(record, path);
        // Two ids that differ in case are two rows, and two such values of sub are two accounts.
        var isId = claim.equals("sub")
                || current.equals("id")
                || References.declaredBy(record).containsKey(current);
        var field = new ClaimedField(current, shape(target, record, path), claim, isExact || isId);
        if (role == null) {
            throw invalid("is for anyone, and uses the claim '" + claim
                    + "', which such callers do not have; use Policy.forRole");
        }
        if (claim.isBlank() || !claim.equals(claim.strip())) {
            throw invalid(
                    "ties '" + path + "' of " + target + " to the claim '" + claim + "'; expected a name such as sub");
        }
        if (!(field.element() instanceof Shape.Text || field.element() instanceof Shape.Choice)) {
            throw invalid("ties '" + path + "' of " + target + ", which is "
                    + field.shape().word() + ", to the claim '" + claim
                    + "'; claims are texts, so expected a String, a Ref or an enum");
        }
        return field;
    }

    private Shape shape(String target, Shape.Struct record, String path) {
        Shape shape = record;
        for (var part : path.split("\\.", -1)) {
            var field = shape instanceof Shape.Struct struct ? struct.field(part) : null;
            if (field == null) {
                throw unknown(target, record, path);
            }
            shape = field.shape();
        }
        return shape;
    }

    private KontorException unknown(String target, Shape.Struct record, String field) {
        var known = record.fields().stream().map(FieldShape::name).toList();
        return invalid("names the field '" + field + "', which " + target + " does not have; "
                + Nearest.hint(field, known, "its fields are " + String.join(", ", known)));
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    private KontorException invalid(String problem) {
        return new KontorException(Code.INVALID_POLICY, "the policy " + name + " " + problem);
    }
}
