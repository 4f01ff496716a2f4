package kontor.store.postgres;

import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Turns the errors of PostgreSQL and its driver into refusals that name the cause. */
final class Failures {
    static final String UNIQUE_VIOLATION = "23505";
    static final String LOCK_NOT_AVAILABLE = "55P03";
    static final String READ_ONLY = "25006";

    private Failures() {}

    static KontorException of(SQLException failure, PostgresSettings settings) {
        // The pool reports a timeout, with the last attempt to connect as its cause.
        var cause = failure.getCause() instanceof SQLException inner ? inner : failure;
        var said = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
        var server = "PostgreSQL at " + settings.url();
        var code = code(state(cause), said.toLowerCase(Locale.ROOT));
        var text = switch (code) {
            case POSTGRES_UNREACHABLE -> server + " is not reachable (" + said + "); check that it runs, and the URL";
            case POSTGRES_REFUSES_LOGIN ->
                server + " does not let " + settings.url().user() + " in (" + said
                        + "); check the user, the password, the database and sslmode in KONTOR_POSTGRES_URL";
            case POSTGRES_RIGHT_MISSING ->
                "the role " + settings.url().user() + " lacks a right in " + server + " (" + said
                        + "); it must own the schema " + settings.schema()
                        + ", or have CREATE on the database in order to make it";
            case POSTGRES_READ_ONLY ->
                server + " is a standby or read-only (" + said + "); name the primary in the URL";
            case DISK_FULL -> "the disk of " + server + " is full (" + said + "); free some space";
            case READ_TOO_SLOW -> server + " has cancelled a statement (" + said + ")";
            case WRITE_TOO_LARGE -> "a value is too large for " + server + " (" + said + ")";
            default -> server + " has refused a statement (" + state(cause) + ", " + said + ")";
        };
        return new KontorException(code, text, failure);
    }

    static String state(SQLException failure) {
        return Objects.requireNonNullElse(failure.getSQLState(), "08000");
    }

    private static Code code(String state, String said) {
        return switch (state) {
            case "28000", "28P01", "3D000", "08004" -> Code.POSTGRES_REFUSES_LOGIN;
            case "42501" -> Code.POSTGRES_RIGHT_MISSING;
            case READ_ONLY -> Code.POSTGRES_READ_ONLY;
            case "53100" -> Code.DISK_FULL;
            case "57014" -> Code.READ_TOO_SLOW;
            case "54000" -> Code.WRITE_TOO_LARGE;
            case "53300", "25P03" -> Code.POSTGRES_UNREACHABLE;
            default -> {
                if (!state.startsWith("08") && !state.startsWith("57P")) {
                    yield Code.STORE_FAILED;
                }
                // A pooler and the driver's TLS have no states of their own.
                yield said.matches(".*(authentication failed|no such (database|user)|certificate|pkix|be verified).*")
                        ? Code.POSTGRES_REFUSES_LOGIN
                        : Code.POSTGRES_UNREACHABLE;
            }
        };
    }
}
