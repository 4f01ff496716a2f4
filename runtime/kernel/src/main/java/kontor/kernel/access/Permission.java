package kontor.kernel.access;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a target, written as {@code read}, {@code read:Account}, {@code write:Customer.signup}, {@code write:Customer.*},
 * {@code operate:business:Shop} or {@code read:node}.
 *
 * @param name the noun, verb or business; empty for the other scopes
 */
public record Permission(Operation operation, Scope scope, String name) {
    /** The permission that includes every other. */
    public static final Permission ADMINISTER = all(Operation.ADMINISTER);

    /** Reading metrics and the members of the cluster. */
    public static final Permission READ_NODE = new Permission(Operation.READ, Scope.NODE, "");

    private static final int MAX_LENGTH = 200;
    private static final String BUSINESS = "business:";
    private static final Pattern NOUN = Pattern.compile("[\\p{L}\\p{N}_$-]+");
    private static final Pattern VERB = Pattern.compile(NOUN + "(\\." + NOUN + ")+");

    /** The operations. None includes another, except {@code ADMINISTER}, which includes all. */
    public enum Operation {
        READ,
        WRITE,
        OPERATE,
        ADMINISTER;

        /** Returns the name used in roles and messages. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static @Nullable Operation of(String word) {
            return Arrays.stream(values())
                    .filter(one -> one.name().equalsIgnoreCase(word.strip()))
                    .findFirst()
                    .orElse(null);
        }
    }

    /** The kinds of target. */
    public enum Scope {
        ALL,
        NODE,
        NOUN,
        VERB,
        VERBS_OF_NOUN,
        BUSINESS
    }

    public static Permission all(Operation operation) {
        return new Permission(operation, Scope.ALL, "");
    }

    public static Permission noun(Operation operation, String noun) {
        return new Permission(operation, Scope.NOUN, noun);
    }

    public static Permission verb(Operation operation, String verb) {
        return new Permission(operation, Scope.VERB, verb);
    }

    public static Permission business(Operation operation, String business) {
        return new Permission(operation, Scope.BUSINESS, business);
    }

    /** Returns whether a text begins with an operation, and so is meant as a permission rather than a role's name. */
    static boolean looksLikePermission(String text) {
        return Operation.of(text.split(":", 2)[0]) != null;
    }

    /** Parses a permission. Refused with KON-1651 if it is invalid. */
    public static Permission parse(String text) {
        if (text.length() > MAX_LENGTH || text.chars().anyMatch(Character::isISOControl)) {
            throw new KontorException(
                    Code.INVALID_ROLE,
                    "a permission has at most " + MAX_LENGTH + " characters, and no control characters");
        }
        var parts = text.split(":", 2);
        var operation = Operation.of(parts[0]);
        if (operation == null) {
            throw invalid(text, "it begins with read, write, operate or administer");
        }
        var permission = parts.length == 1 ? all(operation) : on(operation, parts[1].strip(), text);
        var misfit = permission.misfit();
        if (misfit != null) {
            throw invalid(text, misfit);
        }
        return permission;
    }

    private static Permission on(Operation operation, String target, String text) {
        if (target.equals("*")) {
            return all(operation);
        }
        if (target.equals("node")) {
            return new Permission(operation, Scope.NODE, "");
        }
        if (target.startsWith(BUSINESS) && target.length() > BUSINESS.length()) {
            return business(operation, target.substring(BUSINESS.length()).strip());
        }
        var noun = target.endsWith(".*") ? target.substring(0, target.length() - 2) : target;
        if (NOUN.matcher(noun).matches()) {
            return new Permission(operation, noun.equals(target) ? Scope.NOUN : Scope.VERBS_OF_NOUN, noun);
        }
        if (VERB.matcher(target).matches()) {
            return verb(operation, target);
        }
        throw invalid(text, "expected a target such as Account, Customer.signup, Customer.*, business:Shop, node or *");
    }

    private @Nullable String misfit() {
        if (scope == Scope.NODE && operation != Operation.READ) {
            return "the node's metrics can only be read, as read:node";
        }
        if (operation == Operation.OPERATE && scope != Scope.ALL && scope != Scope.BUSINESS) {
            return "runs and schedules belong to a business; expected operate, or operate:business:NAME";
        }
        if (operation == Operation.ADMINISTER && (scope == Scope.VERB || scope == Scope.VERBS_OF_NOUN)) {
            return "a verb is read or written; expected administer alone, or with a noun or a business";
        }
        return null;
    }

    private static KontorException invalid(String text, String reason) {
        return new KontorException(Code.INVALID_ROLE, "'" + text + "' is not a permission: " + reason);
    }

    /** Returns the form that {@link #parse} reads. */
    @Override
    public String toString() {
        return operation.word()
                + switch (scope) {
                    case ALL -> "";
                    case NODE -> ":node";
                    case NOUN, VERB -> ":" + name;
                    case VERBS_OF_NOUN -> ":" + name + ".*";
                    case BUSINESS -> ":" + BUSINESS + name;
                };
    }
}
