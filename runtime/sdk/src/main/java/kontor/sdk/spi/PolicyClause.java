package kontor.sdk.spi;

import java.util.List;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.sdk.words.Where;
import org.jetbrains.annotations.ApiStatus;

/** One call on a {@link kontor.sdk.Policy}. A restriction applies to the {@link Rows} or {@link Sends} before it. */
@ApiStatus.Internal
public sealed interface PolicyClause {
    /** Rows that may be read, and written if {@code writes} is set. */
    record Rows(Noun<?> noun, Where<?> where, boolean writes) implements PolicyClause {}

    /** A field of the rows that must hold a claim. */
    record Whose(String field, String claim) implements PolicyClause {}

    /** The only fields of the rows. */
    record Only(List<String> fields) implements PolicyClause {}

    /** A verb that may be sent. */
    record Sends(Verb<?> verb) implements PolicyClause {}

    /** A component of the verb that is set from a claim. */
    record Fixing(String component, String claim) implements PolicyClause {}

    /** A component of the verb that must name a readable row. It is empty for the subject. */
    record About(String component, Noun<?> noun) implements PolicyClause {}
}
