package kontor.kernel.policy;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.VerbModel;

/** What the policies allow one caller: the grants of its roles and those for anyone, with its claims. */
public final class Grants {
    /** The grants of any caller of a business without policies. */
    public static final Grants NONE = new Grants(List.of(), Map.of(), _ -> false);

    private final List<Grant> grants;
    private final Map<String, List<String>> claims;
    private final Predicate<String> readsWhole;
    private final Supplier<Instant> clock;

    /** {@code readsWhole} says whether a permission lets the caller read all rows of a noun. */
    Grants(List<Grant> grants, Map<String, List<String>> claims, Predicate<String> readsWhole) {
        this(grants, claims, readsWhole, () -> {
            throw new IllegalStateException("these grants depend on the time; call at(clock) first");
        });
    }

    private Grants(
            List<Grant> grants,
            Map<String, List<String>> claims,
            Predicate<String> readsWhole,
            Supplier<Instant> clock) {
        this.grants = grants;
        this.claims = claims;
        this.readsWhole = readsWhole;
        this.clock = clock;
    }

    /** Returns these grants with the clock for {@code since} and {@code until}. Each read asks it, because a live query keeps its grants. */
    public Grants at(Supplier<Instant> time) {
        return new Grants(grants, claims, readsWhole, time);
    }

    Map<String, List<String>> claims() {
        return claims;
    }

    private Stream<Grant.Rows> onRows() {
        return grants.stream().filter(Grant.Rows.class::isInstance).map(Grant.Rows.class::cast);
    }

    /** Returns the grants on a noun, by its name in any release. */
    Stream<Grant.Rows> on(String noun) {
        return onRows().filter(grant ->
                grant.noun().name().equals(noun) || grant.noun().names().contains(noun));
    }

    private Stream<Grant.Rows> rows() {
        return onRows().filter(Grant.Rows::reads);
    }

    /** Returns those grants on a noun that allow reading. */
    Stream<Grant.Rows> rows(String noun) {
        return on(noun).filter(Grant.Rows::reads);
    }

    private Stream<Grant.Sends> sendable() {
        return grants.stream().filter(Grant.Sends.class::isInstance).map(Grant.Sends.class::cast);
    }

    Stream<Grant.Sends> sendable(String verb) {
        return sendable().filter(grant -> grant.verb().name().equals(verb));
    }

    /** Whether one of the caller's roles is that of a policy. */
    public boolean hasRole() {
        return grants.stream().anyMatch(grant -> grant.role() != null);
    }

    public boolean reads(String noun) {
        return rows(noun).findAny().isPresent();
    }

    /** Whether the passing of time can change what the caller may read. */
    public boolean dependOnTime() {
        return rows().anyMatch(grant -> !grant.bounds().isEmpty());
    }

    public boolean readsSomething() {
        return rows().findAny().isPresent();
    }

    /** Whether the caller may change some rows of a noun. */
    public boolean writes(String noun) {
        return rows(noun).anyMatch(Grant.Rows::writes);
    }

    /** Whether the caller may create some rows of a noun. */
    public boolean creates(String noun) {
        return on(noun).anyMatch(Grant.Rows::creates);
    }

    /** Returns the id of a new row that was given none, if the caller may only create rows whose id is a claim. */
    public Optional<String> claimedId(String noun) {
        var ids = on(noun).filter(Grant.Rows::creates)
                .map(grant -> grant.claimed().stream()
                        .filter(field -> field.path().equals("id"))
                        .findFirst())
                .toList();
        return ids.contains(Optional.<ClaimedField>empty())
                ? Optional.empty()
                : ids.stream()
                        .flatMap(Optional::stream)
                        .min(Comparator.comparing(field -> field.values(claims).isEmpty()))
                        .map(field -> field.chosen(Json.of(null), claims, "/id").asText());
    }

    /** Whether the caller may send a verb, by its present name. */
    public boolean sends(String verb) {
        return sendable(verb).findAny().isPresent();
    }

    public boolean sendsSomething() {
        return sendable().findAny().isPresent();
    }

    /** Whether the caller may write or send something that holds a file. */
    public boolean storesFiles() {
        return sendable().anyMatch(grant -> FileForm.isWithin(grant.verb().shape()))
                || onRows().filter(grant -> grant.writes() || grant.creates())
                        .anyMatch(grant -> grant.noun().fields().stream()
                                .anyMatch(field -> grant.covers(field.name()) && holdsFiles(field)));
    }

    /** Whether a field is a file, or has files inside. */
    public static boolean holdsFiles(FieldShape field) {
        return FileForm.isIn(field) || FileForm.isWithin(field.shape());
    }

    /** Returns what the caller may read of a noun, by a permission or by these grants. It has no rows if nothing allows reading. */
    public RowScope scope(NounModel noun) {
        return readsWhole.test(noun.name()) ? RowScope.whole(noun) : new RowScope(noun, parts(rows(noun.name())));
    }

    /** Returns the rows and fields of a noun that the caller may write under these grants. */
    public RowScope writable(NounModel noun) {
        return new RowScope(noun, parts(rows(noun.name()).filter(Grant.Rows::writes)));
    }

    /** Returns the rows that a message may be about. */
    RowScope scopeOf(Grant.Sends sends, Grant.About about) {
        return new RowScope(about.noun(), parts(rows().filter(grant -> sends.reaches(grant, about))));
    }

    List<RowScope.Part> parts(Stream<Grant.Rows> some) {
        return some.map(grant -> new RowScope.Part(grant, grant.filter(field -> field.filter(claims)), clock))
                .toList();
    }

    /** Returns a noun's record as the caller has to create it: a field that a claim with one value fills may be left out. */
    public Shape.Struct asCreated(NounModel noun) {
        var filled = on(noun.name())
                .filter(Grant.Rows::creates)
                .flatMap(grant -> grant.claimed().stream())
                .filter(field -> field.values(claims).size() == 1)
                .map(ClaimedField::path)
                .toList();
        return withOptional(noun.shape(), "", filled);
    }

    private static Shape.Struct withOptional(Shape.Struct record, String above, List<String> paths) {
        var fields = record.fields().stream().map(field -> {
            var path = above + field.name();
            if (field.shape() instanceof Shape.Struct nested
                    && paths.stream().anyMatch(one -> one.startsWith(path + "."))) {
                var rest = withOptional(nested, path + ".", paths);
                var changed = field.with(rest, field.evolution());
                return rest.fields().stream().anyMatch(FieldShape::required) ? changed : changed.optional();
            }
            return paths.contains(path) ? field.optional() : field;
        });
        return new Shape.Struct(record.type(), fields.toList(), record.open());
    }

    /** Returns a verb as the caller has to send it: a component that is set from a claim may be left out. Its answer has no hidden fields. */
    public VerbModel asSent(VerbModel verb) {
        var filled = sendable(verb.name())
                .flatMap(grant -> grant.claimed().stream())
                .map(ClaimedField::path)
                .toList();
        var shape = withOptional(verb.shape(), "", filled);
        return new VerbModel(
                verb.name(),
                verb.kind(),
                shape,
                verb.subject(),
                verb.reply() == null ? null : (Shape.Struct) shown(verb.reply()),
                verb.external());
    }

    private Shape shown(Shape shape) {
        return switch (shape) {
            case Shape.Struct record -> {
                var visible = rows().map(Grant.Rows::noun)
                        .filter(noun -> noun.shape().type() == record.type())
                        .findFirst()
                        .map(noun -> scope(noun).noun().shape())
                        .orElse(record);
                var fields =
                        visible.fields().stream().map(field -> field.with(shown(field.shape()), field.evolution()));
                yield new Shape.Struct(record.type(), fields.toList(), record.open());
            }
            case Shape.ListOf(var element) -> new Shape.ListOf(shown(element));
            case Shape.MapOf(var element) -> new Shape.MapOf(shown(element));
            default -> shape;
        };
    }
}
