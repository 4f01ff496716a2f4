package kontor.kernel.access;

import static kontor.kernel.access.Permission.Operation.OPERATE;
import static kontor.kernel.access.Permission.Operation.READ;
import static kontor.kernel.access.Permission.Operation.WRITE;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Nearest;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The roles of a node: the built-in ones and those of its configuration. A single permission serves as a role, too.
 *
 * @param configured the roles of {@code http.roles}
 */
public record Roles(List<Role> configured) {
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}_-]{0,63}");
    private static final List<Role> BUILT_IN = List.of(
            Role.of("admin", Permission.ADMINISTER),
            Role.of("operator", Permission.all(READ), Permission.all(OPERATE)),
            Role.of("writer", Permission.all(READ), Permission.all(WRITE)),
            Role.of("reader", Permission.all(READ)),
            Role.of("monitor", Permission.READ_NODE));

    /** The built-in roles alone. */
    public static final Roles USUAL = new Roles(List.of());

    /** Refused with KON-1651 if a name is invalid or taken. */
    public Roles {
        configured = List.copyOf(configured);
        for (var role : configured) {
            var name = role.name();
            if (!NAME.matcher(name).matches()) {
                throw new KontorException(
                        Code.INVALID_ROLE,
                        "'" + name + "' is not a valid role name; expected up to 64 letters, digits, - and _");
            }
            if (Permission.looksLikePermission(name)
                    || BUILT_IN.stream().anyMatch(own -> own.name().equalsIgnoreCase(name))) {
                throw new KontorException(
                        Code.INVALID_ROLE, "the role '" + name + "' is built in; choose another name");
            }
        }
    }

    /** Returns these roles and those that policies declare, which have no permissions unless the configuration gives them some. */
    @ApiStatus.Internal
    public Roles with(Collection<String> ofPolicies) {
        var further = ofPolicies.stream().filter(name -> named(name) == null).map(Role::of);
        return new Roles(Stream.concat(configured.stream(), further).toList());
    }

    /** All named roles, the built-in ones first. */
    public List<Role> all() {
        return Stream.concat(BUILT_IN.stream(), configured.stream()).toList();
    }

    private @Nullable Role named(String name) {
        return all().stream()
                .filter(role -> role.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns a role in its stored form. Refused with KON-1651 if it is neither a named role nor a permission. */
    public String require(String given) {
        var role = given.strip();
        if (named(role) != null) {
            return role;
        }
        if (Permission.looksLikePermission(role) || role.contains(":")) {
            return Permission.parse(role).toString();
        }
        var names = all().stream().map(Role::name).toList();
        var shown = NAME.matcher(role).matches() ? "'" + role + "'" : "of this name";
        throw new KontorException(
                Code.INVALID_ROLE,
                "there is no role " + shown + "; "
                        + Nearest.hint(
                                role,
                                names,
                                "expected one of " + String.join(", ", names)
                                        + ", or a permission such as read:Account"));
    }

    /**
     * Returns the permissions of these roles. An unknown role grants none, because tokens also name roles of other
     * applications.
     */
    public List<Permission> permissions(Collection<String> roles) {
        return roles.stream().flatMap(this::permissions).distinct().toList();
    }

    private Stream<Permission> permissions(String role) {
        var named = named(role);
        if (named != null) {
            return named.permissions().stream();
        }
        try {
            return Permission.looksLikePermission(role) ? Stream.of(Permission.parse(role)) : Stream.empty();
        } catch (KontorException e) {
            return Stream.empty();
        }
    }

    /** Returns the known roles among the values of a token's claim. */
    public List<String> known(Collection<String> claimed) {
        return claimed.stream()
                .filter(role ->
                        named(role) != null || permissions(role).findAny().isPresent())
                .distinct()
                .toList();
    }

    /**
     * Returns the roles of a person who signs in.
     *
     * @param person the person's name; null if the provider does not vouch for it
     */
    public List<String> ofPerson(@Nullable String person, List<String> claimed, List<String> groups) {
        return ofNamed(entry -> person != null && isSame(entry, person), claimed, groups);
    }

    /** Returns the roles of a person who signs in; {@code isNamed} says which entries of {@code people} mean that person. */
    public List<String> ofNamed(Predicate<String> isNamed, List<String> claimed, List<String> groups) {
        var assigned = configured.stream()
                .filter(role -> role.groups().stream().anyMatch(groups::contains)
                        || role.people().stream().anyMatch(isNamed))
                .map(Role::name);
        return known(Stream.concat(claimed.stream(), assigned).toList());
    }

    /**
     * Returns whether two names are the same person's. Only ASCII is case-folded: the Kelvin sign in an address must
     * not pass for a K.
     */
    public static boolean isSame(String one, String other) {
        var ascii = (one + other).chars().allMatch(character -> character < 0x80);
        return ascii ? one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT)) : one.equals(other);
    }
}
