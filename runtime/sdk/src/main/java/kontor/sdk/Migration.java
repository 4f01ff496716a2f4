package kontor.sdk;

import java.util.Objects;
import kontor.sdk.words.Field;
import org.jspecify.annotations.Nullable;

/**
 * Computes a new field for the data that was stored without it. A migration is a field of a {@link Business}, like a rule:
 *
 * <pre>{@code
 * final Migration rate = Migration.fill($.Loan.basisPoints, loan -> loan.percent() * 100);
 * }</pre>
 *
 * <p>The deployment fills the stored rows before any rule of the release runs. Each row gets an event that names the migration and starts
 * no rule. The function also supplies the value in the payloads and recorded reads of open runs, and in the rows that runs of earlier
 * releases create. A later change of the other fields does not compute it again.
 */
public final class Migration {
    private final Field<?, ?> field;
    private final Lambdas.Answer<?, ?> function;

    private Migration(Field<?, ?> field, Lambdas.Answer<?, ?> function) {
        this.field = Objects.requireNonNull(field, "field");
        this.function = Objects.requireNonNull(function, "function");
    }

    /**
     * Fills a field, which may be required. A release is refused (KON-1119) if the function throws for a stored row, or returns a value
     * that the field cannot have.
     *
     * @param function computes the value from the record's other components, including those that other migrations fill. It must be pure
     *     and quick, because it is called more than once for a record
     */
    public static <E, T> Migration fill(Field<E, T> field, Lambdas.Answer<E, @Nullable T> function) {
        return new Migration(field, function);
    }

    /** Returns the field that it fills. */
    public Field<?, ?> field() {
        return field;
    }

    /** Returns the function that computes the value. */
    public Lambdas.Answer<?, ?> function() {
        return function;
    }
}
