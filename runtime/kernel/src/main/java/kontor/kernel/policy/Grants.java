package kontor.kernel.policy;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.VerbModel;
import org.jspecify.annotations.Nullable;

/** What the policies allow one caller: the grants of its roles and those for anyone, with its claims. */
public final class Grants {
    /** The grants of any caller of a business without policies. */
    public static final Grants NONE = new Grants(List.of(), Map.of(), _ -> false);

    private final List<Grant> grants;
    private final Map<String, List<String>> claims;
    private final Predicate<String> readsWhole;

    /** {@code readsWhole} says whether a permission lets the caller read all rows of a noun. */
    Grants(List<Grant> grants, Map<String, List<String>> claims, Predicate<String> readsWhole) {
        this.grants = grants;
        this.claims = claims;
        this.readsWhole = readsWhole;
    }

    Map<String, List<String>> claims() {
        return claims;
    }

    private Stream<Grant.Rows> rows() {
        return grants.stream().filter(Grant.Rows.class::isInstance).map(Grant.Rows.class::cast);
    }

    /** Returns the grants on a noun, by its name in any release. */
    Stream<Grant.Rows> rows(String noun) {
        return rows().filter(grant ->
                grant.noun().name().equals(noun) || grant.noun().names().contains(noun));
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

    public boolean readsSomething() {
        return rows().findAny().isPresent();
    }

    /** Whether the caller may change some rows of a noun. */
    public boolean writes(String noun) {
        return rows(noun).anyMatch(Grant.Rows::writes);
    }

    /** Whether the caller may also create and delete some rows of a noun. */
    public boolean creates(String noun) {
        return rows(noun).anyMatch(grant -> grant.writes() && grant.only() == null);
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
                || rows().filter(Grant.Rows::writes)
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

    /** Returns what one role may read of a noun, or what anyone may for null. */
    RowScope scopeOf(@Nullable String role, NounModel noun) {
        return new RowScope(noun, parts(rows(noun.name()).filter(grant -> Objects.equals(grant.role(), role))));
    }

    List<RowScope.Part> parts(Stream<Grant.Rows> some) {
        return some.map(grant -> new RowScope.Part(grant, grant.filter(claims))).toList();
    }

    /** Returns a verb as the caller has to send it: a component that is set from a claim may be left out. Its answer has no hidden fields. */
    public VerbModel asSent(VerbModel verb) {
        var fields = verb.shape().fields().stream()
                .map(field -> sendable(verb.name())
                                .flatMap(grant -> grant.claimed().stream())
                                .anyMatch(fixed -> fixed.path().equals(field.name()))
                        ? field.optional()
                        : field)
                .toList();
        var shape = new Shape.Struct(verb.shape().type(), fields, verb.shape().open());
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
