package kontor.kernel.access;

import java.util.List;

/**
 * A named set of permissions.
 *
 * @param groups groups at the identity provider whose members get the role when they sign in
 * @param people people who get the role when they sign in, by a name that the provider vouches for
 */
public record Role(String name, List<Permission> permissions, List<String> groups, List<String> people) {
    public Role {
        permissions = List.copyOf(permissions);
        groups = List.copyOf(groups);
        people = List.copyOf(people);
    }

    /** Returns a role that no one gets by signing in. */
    public static Role of(String name, Permission... permissions) {
        return new Role(name, List.of(permissions), List.of(), List.of());
    }
}
