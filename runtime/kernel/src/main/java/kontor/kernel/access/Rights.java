package kontor.kernel.access;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import kontor.kernel.access.Permission.Operation;
import kontor.kernel.access.Permission.Scope;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.policy.Grants;
import kontor.kernel.policy.Policies;
import kontor.kernel.policy.RowScope;
import org.jetbrains.annotations.ApiStatus;

/** The permissions of one caller, resolved to single nouns, verbs and businesses. A check is at most one look-up in a set. */
public final class Rights {
    /** The rights of an administrator. */
    public static final Rights ALL = new Rights(Set.of(Permission.ADMINISTER));

    /** The rights of an unknown caller. */
    public static final Rights NONE = new Rights(Set.of());

    /** Writing these creates credentials for a business's API, or acts as one of its accounts. */
    private static final Set<String> CREDENTIALS = Set.of("ApiKey", "API.generateKey", "API.called");

    private final Set<Permission> permissions;
    private final Set<Operation> onEverything = EnumSet.noneOf(Operation.class);
    private final boolean administers;
    private final Grants grants;

    Rights(Set<Permission> permissions) {
        this.permissions = Set.copyOf(permissions);
        this.grants = Grants.NONE;
        this.administers = permissions.contains(Permission.ADMINISTER);
        permissions.stream().filter(one -> one.scope() == Scope.ALL).forEach(one -> onEverything.add(one.operation()));
    }

    private Rights(Rights rights, Grants grants) {
        this.permissions = rights.permissions;
        this.administers = rights.administers;
        this.onEverything.addAll(rights.onEverything);
        this.grants = grants;
    }

    /** Returns these permissions together with what the policies grant a caller. The grants never count for {@link #has}. */
    @ApiStatus.Internal
    public Rights under(
            Policies policies, List<String> roles, Map<String, List<String>> claims, Supplier<Instant> clock) {
        return administers || policies.isEmpty()
                ? this
                : new Rights(
                        this,
                        policies.of(roles, claims, noun -> has(Permission.noun(Operation.READ, noun)))
                                .at(clock));
    }

    /** Returns what the policies allow the caller beyond its permissions. */
    @ApiStatus.Internal
    public Grants grants() {
        return grants;
    }

    /** Whether the caller may read at least some rows of a noun. */
    @ApiStatus.Internal
    public boolean seesRows(String noun) {
        return has(Permission.noun(Operation.READ, noun)) || grants.reads(noun);
    }

    /** Returns the rows and fields of a noun that the caller may read. */
    @ApiStatus.Internal
    public RowScope scope(NounModel noun) {
        return has(Permission.noun(Operation.READ, noun.name())) ? RowScope.whole(noun) : grants.scope(noun);
    }

    /** Whether the caller may send a verb, by a permission or under a policy. */
    @ApiStatus.Internal
    public boolean maySend(String verb) {
        return has(Permission.verb(Operation.WRITE, verb)) || grants.sends(verb);
    }

    /** Returns a verb as the caller has to send it, and with the reply that it gets. */
    @ApiStatus.Internal
    public VerbModel asSent(VerbModel verb) {
        return has(Permission.verb(Operation.WRITE, verb.name())) ? verb : grants.asSent(verb);
    }

    /** Returns whether this target must be granted by name, because no wildcard includes it. */
    static boolean mustBeNamed(Permission permission) {
        return permission.operation() != Operation.READ && CREDENTIALS.contains(permission.name());
    }

    public boolean has(Permission wanted) {
        return administers
                || (onEverything.contains(wanted.operation()) && !mustBeNamed(wanted))
                || permissions.contains(wanted);
    }

    /** Whether an operation is allowed on every target. */
    public boolean hasAll(Operation operation) {
        return administers || onEverything.contains(operation);
    }

    /** Whether an operation is allowed on at least one target of a kind. */
    public boolean hasSome(Operation operation, Scope scope) {
        return hasAll(operation)
                || permissions.stream().anyMatch(one -> one.operation() == operation && one.scope() == scope);
    }

    /** Whether the caller may read or write a target, and so may know its fields. */
    public boolean knows(Scope scope, String name) {
        return has(new Permission(Operation.READ, scope, name)) || has(new Permission(Operation.WRITE, scope, name));
    }
}
