package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.background.BackgroundScheduler;
import kontor.background.Tasks;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.Diagnosis;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the views for reports, in a schema of their own, in step with the nouns; see docs/add/reports.md. No failure here stops a release:
 * a view that cannot be changed, as during a long report, is tried again until it can.
 */
final class ReportViews implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ReportViews.class);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final String CHECK = "reports";

    private final Database database;
    private final Catalog tables;
    private final String schema;
    private final Tasks timer = BackgroundScheduler.current().tasks("postgres-reports");
    private List<ReportView> wanted = List.of();
    private boolean isRetrying;

    ReportViews(Database database, Catalog tables) {
        this.database = database;
        this.tables = tables;
        this.schema = schema(database.settings());
    }

    private static String schema(PostgresSettings settings) {
        return settings.schema() + "_reports";
    }

    /** Shows these fields of the nouns in use. Blocks. */
    synchronized void show(List<NounModel> nouns) {
        // Entities come first, so that a noun RentalHistory gets its name before the history of Rental.
        wanted = Stream.concat(
                        nouns.stream().map(noun -> ReportView.ofEntities(tables.get(noun.name()), noun)),
                        nouns.stream().map(noun -> ReportView.ofHistory(tables.get(noun.name()), noun)))
                .toList();
        var problems = attempt();
        if (!problems.isEmpty()) {
            LOG.warn(
                    "{} the views for reports lag behind the release, and this is retried: {}",
                    Code.REPORTS_OUTDATED,
                    String.join("; ", problems));
            retryLater();
        }
    }

    private void retryLater() {
        if (!isRetrying && !timer.isClosed()) {
            isRetrying = true;
            timer.after(RETRY, this::retry);
        }
    }

    private synchronized void retry() {
        isRetrying = false;
        if (attempt().isEmpty()) {
            LOG.info("the views for reports have caught up with the release");
        } else {
            retryLater();
        }
    }

    /** Returns why views are still outdated. */
    private List<String> attempt() {
        try {
            return database.read(session -> {
                var missingRight = missingRight(session, database.settings());
                if (missingRight != null) {
                    return List.of(missingRight);
                }
                return outdated(session).isEmpty() ? List.of() : Database.transaction(session, this::update);
            });
        } catch (KontorException e) {
            return List.of(e.toString());
        }
    }

    /** Returns the statement that an administrator must run before the role can make views, or null if there is none. */
    private static @Nullable String missingRight(Session session, PostgresSettings settings) throws SQLException {
        var schema = schema(settings);
        return session.first(
                        """
                        SELECT CASE WHEN to_regnamespace(?) IS NULL THEN 'CREATE SCHEMA ' || ? || ' AUTHORIZATION '
                          ELSE 'GRANT USAGE, CREATE ON SCHEMA ' || ? || ' TO ' END || quote_ident(current_user)
                        WHERE NOT coalesce(has_schema_privilege(to_regnamespace(?), 'CREATE'),
                          has_database_privilege(current_database(), 'CREATE'))""", row -> "an administrator must run " + row.getString(1), schema, schema, schema, schema)
                .orElse(null);
    }

    /** Returns the views to create or change, by relation. That of a renamed noun also stays under its old name. */
    private Map<String, ReportView> outdated(Session session) throws SQLException {
        var names = session.query(
                "SELECT relname FROM pg_class WHERE relnamespace = to_regnamespace(?)",
                row -> row.getString(1),
                schema);
        var byOwner = StoredView.all(session, schema).stream().collect(Collectors.groupingBy(StoredView::owner));
        var outdated = new LinkedHashMap<String, ReportView>();
        var taken = new HashSet<>(names);
        for (var view : wanted) {
            var own = Objects.requireNonNullElse(byOwner.remove(view.owner()), List.<StoredView>of());
            var relations = own.stream().map(StoredView::relation).toList();
            var others = new HashSet<>(taken);
            others.removeIf(name -> relations.contains(ViewChange.relation(schema, name)));
            var name = ReportView.claim(view.name(), others);
            if (taken.add(name)) {
                outdated.put(ViewChange.relation(schema, name), view);
            }
            var mark = view.mark();
            own.stream().filter(one -> !mark.equals(one.mark())).forEach(one -> outdated.put(one.relation(), view));
        }
        for (var ofRemovedNoun : byOwner.values()) {
            outdated.putAll(abandoned(session, ofRemovedNoun));
        }
        return outdated;
    }

    // No release says any more what is personal in a removed noun, but the view that was kept up to date has it right.
    private static Map<String, ReportView> abandoned(Session session, List<StoredView> views) throws SQLException {
        var kept =
                views.stream().filter(view -> !view.isAbandoned()).findFirst().orElse(views.getLast());
        var following = new LinkedHashMap<String, ReportView>();
        for (var view : views) {
            if (view.isAbandoned() && !view.equals(kept)) {
                following.put(
                        view.relation(), ReportView.following(kept, ViewChange.columnsOf(session, kept.relation())));
            }
        }
        return following;
    }

    private List<String> update(Session session) throws SQLException {
        session.update("SET LOCAL lock_timeout = '5s'");
        Tables.lock(session);
        session.update("SET LOCAL lock_timeout = '200ms'");
        if (session.first("SELECT WHERE to_regnamespace(?) IS NULL", _ -> true, schema)
                .isPresent()) {
            session.update("CREATE SCHEMA " + ViewChange.quoted(schema));
        }
        var problems = new ArrayList<String>();
        for (var view : outdated(session).entrySet()) {
            session.update("SAVEPOINT view");
            try {
                change(session, view.getKey(), view.getValue());
                session.update("RELEASE view");
            } catch (SQLException e) {
                session.update("ROLLBACK TO view; RELEASE view");
                problems.add(view.getKey().replace("\"", "")
                        + (Failures.isLocked(e) ? " is being read" : ": " + e.getMessage()));
            }
        }
        return problems;
    }

    private static void change(Session session, String relation, ReportView view) throws SQLException {
        for (var column : new ViewChange(session, relation, view).apply()) {
            LOG.warn(
                    "{} a component has changed its type, and views that are built on {} read its former column, \"{}\"; create them again",
                    Code.REPORT_COLUMN_REPLACED,
                    relation.replace("\"", ""),
                    column);
        }
    }

    /** Says to {@code ./kontor doctor} where the views are, or why there are none. */
    static Diagnosis examine(Session session, PostgresSettings settings) throws SQLException {
        var missingRight = missingRight(session, settings);
        return missingRight == null
                ? Diagnosis.ok(CHECK, "the views are in the schema " + schema(settings))
                : Diagnosis.note(CHECK, "the role cannot make the views for reports", missingRight);
    }

    @Override
    public void close() {
        timer.close();
    }
}
