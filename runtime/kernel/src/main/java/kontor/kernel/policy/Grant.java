package kontor.kernel.policy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.where.Filter;
import org.jspecify.annotations.Nullable;

/** One thing that a policy allows, checked against the nouns and verbs of its release. */
sealed interface Grant {
    /** Returns the name of the policy's field. */
    String policy();

    /** Returns the role, or null for anyone. */
    @Nullable
    String role();

    /** Returns the fields that are tied to claims. */
    List<ClaimedField> claimed();

    /**
     * Rows that may be read, and written if {@code writes} is set.
     *
     * @param only the fields, or null for all
     */
    record Rows(
            String policy,
            @Nullable String role,
            NounModel noun,
            boolean writes,
            Filter where,
            List<ClaimedField> claimed,
            @Nullable Set<String> only)
            implements Grant {
        /** Returns the condition on the rows of a caller. Its claims come first, because they are the most selective. */
        Filter filter(Map<String, List<String>> claims) {
            return new Filter.All(Stream.concat(claimed.stream().map(field -> field.filter(claims)), Stream.of(where))
                    .toList());
        }

        /** Whether it covers a field, or the field in which a dotted path begins. */
        boolean covers(String path) {
            var field = path.split("\\.", 2)[0];
            return only == null
                    || only.contains(field)
                    || field.equals("id")
                    || noun.shape().field(field) == null;
        }

        /** Returns the fields on which it depends whether a row is granted. */
        Stream<String> decidingFields() {
            return Stream.concat(claimed.stream().map(ClaimedField::path), where.fields());
        }
    }

    /**
     * A verb that may be sent.
     *
     * @param about the components that must name a row which the role may read, with the nouns of those rows
     */
    record Sends(
            String policy,
            @Nullable String role,
            VerbModel verb,
            List<ClaimedField> claimed,
            Map<String, NounModel> about)
            implements Grant {}
}
