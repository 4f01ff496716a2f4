package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A view in the database that Kontor has made. It is recognized by its query, which survives whatever people do to its comment, its name
 * and its schema, and is in every dump.
 *
 * @param relation its name with its schema, quoted
 * @param owner see {@link ReportView#owner}
 * @param mark the {@link ReportView#mark} in its query, or null if version 0.2.0 has written it
 */
record StoredView(String relation, String owner, @Nullable String mark, String comment) {
    private static final Pattern MARK = Pattern.compile("kontor:(\\d+-(?:entities|history)):[0-9a-f]+");
    // The queries of version 0.2.0, as PostgreSQL prints them.
    private static final Pattern ENTITIES =
            Pattern.compile("FROM (?:\\w+\\.)?n(\\d+)_\\w*\\s+WHERE \\((?:\\w+\\.)?_deleted = 0\\)\\) t\\b");
    private static final Pattern HISTORY = Pattern.compile("\\) c\\(j\\)\\s+WHERE \\(+t\\.noun = (\\d+)\\)");

    // Views that people build on Kontor's do not read the store's tables themselves.
    private static final String ON_TABLES = """
            SELECT n.nspname, v.relname, coalesce(pg_get_viewdef(v.oid), ''), coalesce(obj_description(v.oid, 'pg_class'), '')
            FROM pg_class v JOIN pg_namespace n ON n.oid = v.relnamespace
            WHERE v.relkind = 'v' AND (n.nspname = ? OR pg_has_role(v.relowner, 'USAGE')) AND v.oid IN (
              SELECT r.ev_class FROM pg_rewrite r JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid
                JOIN pg_class t ON d.refclassid = 'pg_class'::regclass AND d.refobjid = t.oid
              WHERE t.relkind = 'r' AND t.relnamespace = '{schema}'::regnamespace)
            ORDER BY v.oid""";

    /** Returns the store's views in the schema for reports, and those elsewhere that the role may change. */
    static List<StoredView> all(Session session, String schema) throws SQLException {
        return session
                .query(
                        ON_TABLES,
                        row -> recognize(
                                ViewChange.relation(row.getString(1), row.getString(2)),
                                row.getString(3).replace("\"", ""),
                                row.getString(4)),
                        schema)
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<StoredView> recognize(String relation, String query, String comment) {
        var mark = MARK.matcher(query);
        if (mark.find()) {
            return Optional.of(new StoredView(relation, mark.group(1), mark.group(), comment));
        }
        return find(ENTITIES, query)
                .map(noun -> noun + "-entities")
                .or(() -> find(HISTORY, query).map(noun -> noun + "-history"))
                .or(() -> find(MARK, comment))
                .map(owner -> new StoredView(relation, owner, null, comment));
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }

    /** Whether version 0.2.0 has stopped updating it, because its comment was replaced. */
    boolean isAbandoned() {
        return mark == null && !MARK.matcher(comment).find();
    }

    /** Whether a person has written this comment. */
    static boolean isCustom(String comment) {
        return !comment.isEmpty() && !comment.matches("The (entities|history) of .*\\. " + MARK);
    }
}
