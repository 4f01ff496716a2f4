package kontor.kernel.policy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.Policy;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.PolicyClause.Reach;
import org.jspecify.annotations.Nullable;

/** The policies of a release, checked against its nouns and verbs. */
public final class Policies {
    private final Model model;
    private final boolean areAllNarrow;
    private final List<Grant> grants = new ArrayList<>();
    private final Set<String> roles = new TreeSet<>();
    private final Set<String> claims = new TreeSet<>();

    /** Refused with KON-1135 if a policy does not fit. */
    public Policies(Model model) {
        this(model, false);
    }

    private Policies(Model model, boolean areAllNarrow) {
        this.model = model;
        this.areAllNarrow = areAllNarrow;
        model.policies().forEach((name, policy) -> {
            grants.addAll(PolicyReader.read(model, name, policy));
            Optional.ofNullable(policy.role()).ifPresent(roles::add);
        });
        grants.forEach(grant -> grant.claimed().forEach(field -> claims.add(field.claim())));
        grants.forEach(this::refuseUnreadableSubject);
        var narrow = new NarrowGrants(defaults(), List.copyOf(grants));
        grants.clear();
        narrow.all().forEach(grant -> (isNarrow(grant) ? narrow.of(grant) : Stream.of(grant)).forEach(grants::add));
        grants.stream()
                .filter(Grant.Sends.class::isInstance)
                .filter(this::isNarrow)
                .forEach(this::refuseUndecided);
    }

    private boolean isNarrow(Grant grant) {
        return areAllNarrow || (model.policies().get(grant.policy()) instanceof Policy policy && policy.isNarrow());
    }

    private WideDefaults defaults() {
        return new WideDefaults(model, rows().filter(Grant.Rows::reads).toList());
    }

    private void refuseUndecided(Grant grant) {
        defaults().of(grant).findFirst().ifPresent(problem -> {
            throw new KontorException(
                    Code.INVALID_POLICY,
                    "the policy " + grant.policy() + " must choose in edition 2, because it " + problem);
        });
    }

    private void refuseUnreadableSubject(Grant grant) {
        if (grant instanceof Grant.Sends sends) {
            for (var about : sends.about().values()) {
                var noun = about.noun();
                if (about.reach() == Reach.OWN) {
                    requireOneOwner(sends, about);
                }
                if (!reads(grant.role(), noun)) {
                    throw new KontorException(
                            Code.INVALID_POLICY,
                            "the policy " + grant.policy() + " sends "
                                    + sends.verb().name() + " about a " + noun.name()
                                    + ", but its own role reads none; add reads($." + noun.name()
                                    + ") with the rows that the verb may be about");
                }
            }
        }
    }

    private void requireOneOwner(Grant.Sends sends, Grant.About about) {
        long owners = sends.owners(grants, about);
        if (owners != 1) {
            throw new KontorException(
                    Code.INVALID_POLICY,
                    "the policy " + sends.policy() + " sends " + sends.verb().name() + " about the caller's own "
                            + about.noun().name()
                            + (owners == 0
                                    ? ", but does not say which rows those are; add reads(...).whose(...) to this same policy"
                                    : ", but has different whose(...) for it; move the grants that do not name the owner to another policy"));
        }
    }

    private Stream<Grant.Rows> rows() {
        return grants.stream().filter(Grant.Rows.class::isInstance).map(Grant.Rows.class::cast);
    }

    private boolean reads(@Nullable String role, NounModel noun) {
        return rows().anyMatch(rows -> rows.reads()
                && Objects.equals(rows.role(), role)
                && rows.noun().name().equals(noun.name()));
    }

    /** Returns why edition 2 would refuse them; empty if it would not. */
    public Optional<String> refusalInNextEdition() {
        try {
            var _ = new Policies(model, true);
            return Optional.empty();
        } catch (KontorException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    public boolean isEmpty() {
        return model.policies().isEmpty();
    }

    /** Returns the roles that the policies declare. */
    public Set<String> roles() {
        return roles;
    }

    /** Returns the names of the claims that the policies use. */
    public Set<String> claims() {
        return claims;
    }

    /** Returns the names of the claims that the policies of a role use. */
    public Set<String> claimsOf(String role) {
        return claimedBy(role).map(ClaimedField::claim).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the roles that tie a claim to a field or a component to which one of the given roles ties it. */
    public Set<String> rolesSharing(String claim, Collection<String> given) {
        var tied = given.stream().flatMap(role -> tiedTo(claim, role)).collect(Collectors.toSet());
        return roles.stream()
                .filter(role -> tiedTo(claim, role).anyMatch(tied::contains))
                .collect(Collectors.toSet());
    }

    private Stream<List<String>> tiedTo(String claim, String role) {
        return grants.stream().filter(grant -> role.equals(grant.role())).flatMap(grant -> {
            var owner = switch (grant) {
                case Grant.Rows rows -> rows.noun().name();
                case Grant.Sends sends -> sends.verb().name();
            };
            return grant.claimed().stream()
                    .filter(field -> field.claim().equals(claim))
                    .map(field -> List.of(owner, field.path()));
        });
    }

    private Stream<ClaimedField> claimedBy(String role) {
        return grants.stream().filter(grant -> role.equals(grant.role())).flatMap(grant -> grant.claimed().stream());
    }

    /** Returns the grants of a caller. {@code readsWhole} says whether a permission lets it read all rows of a noun. */
    public Grants of(
            Collection<String> callerRoles, Map<String, List<String>> callerClaims, Predicate<String> readsWhole) {
        var own = grants.stream().filter(grant -> grant.role() == null || callerRoles.contains(grant.role()));
        return new Grants(own.toList(), callerClaims, readsWhole);
    }

    /** Returns each grant in words. */
    public List<Opening> openings() {
        return grants.stream()
                .map(grant -> Opening.of(grant, record -> sees(grant.role(), model.noun(record.type()))))
                .distinct()
                .toList();
    }

    private boolean sees(@Nullable String role, @Nullable NounModel noun) {
        return noun != null && (reads(role, noun) || reads(null, noun));
    }

    /** Returns warnings about policies that may allow more than was meant (KON-1161), or are slow or without effect (KON-1136). */
    public List<String> warnings() {
        var defaults = defaults();
        return grants.stream()
                .flatMap(grant -> Stream.concat(
                        defaults.of(grant)
                                .map(problem -> Code.WIDE_POLICY + " the policy " + grant.policy() + " " + problem),
                        Stream.concat(missingIndex(grant), unreadableReferences(grant))
                                .map(problem ->
                                        Code.DOUBTFUL_POLICY + " the policy " + grant.policy() + " " + problem)))
                .distinct()
                .toList();
    }

    private Stream<String> missingIndex(Grant grant) {
        // An author cannot add an index to a built-in noun.
        if (!(grant instanceof Grant.Rows rows)
                || !rows.reads()
                || rows.noun().shape().isBuiltIn()
                || rows.claimed().isEmpty()
                || rows.claimed().stream().anyMatch(field -> isIndexed(rows.noun(), field))) {
            return Stream.empty();
        }
        var field = rows.claimed().getFirst();
        var canBeIndexed = !field.isList() && !field.path().contains(".") && !isPersonal(rows.noun(), field);
        return Stream.of(
                "selects " + rows.noun().name() + " by '" + field.path()
                        + "', which has no index, so each request may read all rows; "
                        + (canBeIndexed
                                ? "mark it @Indexed"
                                : "with many rows, select them by a String or Ref of the noun itself that is @Indexed and not @Personal"));
    }

    private boolean isIndexed(NounModel noun, ClaimedField claimed) {
        var field = noun.shape().field(claimed.path());
        return claimed.path().equals("id")
                || (field != null && noun.leadsIndex(field) && !claimed.isList() && !isPersonal(noun, claimed));
    }

    private boolean isPersonal(NounModel noun, ClaimedField field) {
        var layout = model.personal().ofNoun(noun.name());
        return layout != null && layout.covers(field.path());
    }

    private Stream<String> unreadableReferences(Grant grant) {
        var references = switch (grant) {
            case Grant.Rows rows ->
                References.declaredBy(rows.noun().shape()).entrySet().stream()
                        .filter(reference -> (rows.writes() || rows.creates()) && rows.covers(reference.getKey()));
            case Grant.Sends sends -> References.declaredBy(sends.verb().shape()).entrySet().stream();
        };
        return references
                .filter(reference ->
                        grant.claimed().stream().noneMatch(field -> field.path().equals(reference.getKey())))
                .flatMap(reference -> Stream.ofNullable(model.noun(reference.getValue()))
                        .filter(noun -> !sees(grant.role(), noun))
                        .map(noun -> "lets callers set '" + reference.getKey() + "', which refers to a " + noun.name()
                                + ", but its role reads none, so every id is refused; add reads($." + noun.name()
                                + ")"));
    }
}
