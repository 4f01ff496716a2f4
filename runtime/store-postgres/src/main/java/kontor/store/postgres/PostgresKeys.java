package kontor.store.postgres;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.CommitWatch;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;
import kontor.store.spi.StoreOptions;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Keeps the persons' keys in tables, next to a store or in a database of their own. A row without a key is a tombstone. */
final class PostgresKeys implements KeyStorage {

    private static final Duration UNSAMPLE_PAUSE = Duration.ofMinutes(1);

    private static final String UNDESTROYED = """
            SELECT given FROM unnest(?::text[]) given
            WHERE EXISTS (
                SELECT FROM (SELECT given UNION ALL SELECT message FROM {schema}.person_keys_links WHERE person = given) owned(name)
                WHERE NOT EXISTS (SELECT FROM {schema}.person_keys k WHERE k.name = owned.name AND k.key IS NULL))""";

    /** The row that names the owner. No key has this name, and no {@link #list} includes it. */
    private static final String OWNER = "owner";

    private final In place;
    private final Database database;
    private final Consumer<KeyFile> creating;
    private final RecentKeys recent;
    /** When to try again to remove the keys from the statistics, after a lock was in the way. */
    private volatile @Nullable Long unsampleAt;

    /**
     * The storage in a schema.
     *
     * @param isSeparate whether it is named by {@code personal.postgres} rather than {@code store.postgres}
     * @param ofStore the marks of the node's store, if that is in the same schema
     */
    record In(
            PostgresSettings settings,
            boolean isSeparate,
            @Nullable CommitMarks ofStore) implements Configured {
        In(PostgresSettings settings, boolean isSeparate) {
            this(settings, isSeparate, null);
        }

        @Override
        public Configured watchedBy(CommitWatch store) {
            return !isSeparate && store instanceof CommitMarks marks && marks.watches(settings)
                    ? new In(settings, false, marks)
                    : this;
        }

        @Override
        public String address() {
            return "the tables person_keys* in " + settings.place();
        }

        @Override
        public KeyStorage open(Consumer<KeyFile> creating) {
            var marks = ofStore == null ? new CommitMarks() : ofStore;
            return new PostgresKeys(this, naming(isSeparate, () -> Database.forKeys(settings, marks)), creating);
        }
    }

    private PostgresKeys(In place, Database database, Consumer<KeyFile> creating) {
        this.place = place;
        this.database = database;
        this.creating = creating;
        this.recent = new RecentKeys(place.settings().schema());
    }

    /** Reads {@code kontor.personal.postgres}. */
    static Optional<Configured> separate(StoreOptions source) {
        var url = source.text("personal.postgres.url");
        var password = source.rotatingSecret("personal.postgres.password-file");
        var schema = source.text("personal.postgres.schema");
        if (url.isBlank()) {
            return Optional.empty();
        }
        var budget = ConnectionBudget.read(source);
        return naming(
                true,
                () -> Optional.of(
                        new In(PostgresSettings.of(PostgresUrl.rotating(url, password), schema, budget), true)));
    }

    // A refusal names the settings of the store, which are the wrong ones to correct for a separate database.
    private static <T> T naming(boolean isSeparate, Supplier<T> work) {
        try {
            return work.get();
        } catch (KontorException e) {
            if (!isSeparate) {
                throw e;
            }
            var text = String.valueOf(e.getMessage())
                    .replaceAll("KONTOR_POSTGRES_(?!MAX_)", "KONTOR_PERSONAL_POSTGRES_")
                    .replaceAll("store\\.postgres\\.(?!max-)", "personal.postgres.");
            throw new KontorException(e.code(), "for the persons' keys: " + text, e);
        }
    }

    @Override
    public void prepare() {
        var _ = read(session -> Database.transaction(session, _ -> {
            KeyTables.create(session, schema());
            return true;
        }));
    }

    // A role that may no longer change the tables can still use them.
    private void watch() {
        if (database.marks().watches(place.settings())) {
            return;
        }
        var otherwise = "the table commit_mark is not created, so lost commits of keys are not noticed";
        if (Adjustments.attempt(database, otherwise, session -> {
            CommitMarks.prepare(session);
            recent.opened(session);
        })) {
            database.marks().watch(database, recent);
        }
    }

    private void unsample(Duration untilRetry) {
        unsampleAt = Adjustments.unsample(database, "person_keys", "key", "bytea")
                ? null
                : System.nanoTime() + untilRetry.toNanos();
    }

    @Override
    public CommitWatch commits() {
        return place.ofStore() == null ? database.marks() : CommitWatch.NONE;
    }

    private String schema() {
        return place.settings().schema();
    }

    @Override
    public Optional<byte[]> root() {
        var sql = "SELECT format, root, " + CommitMark.WRITER + " FROM {schema}.person_keys_root";
        return read(session -> KeyTables.exist(session, schema())
                ? session.marks().confirmedRow(session, sql, row -> {
                    requireFormat(row.getInt(1));
                    return row.getBytes(2);
                })
                : Optional.empty());
    }

    private void requireFormat(int format) {
        if (format > KeyTables.FORMAT) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    place.address() + " have the format " + format + ", and this release reads up to "
                            + KeyTables.FORMAT + "; use a newer release");
        }
    }

    @Override
    public byte[] addRoot(byte[] root) {
        if (root().isEmpty()) {
            prepare();
            change(
                    "INSERT INTO {schema}.person_keys_root VALUES (true, ?, ?) ON CONFLICT DO NOTHING",
                    KeyTables.FORMAT,
                    root);
        }
        watch();
        unsample(Duration.ZERO);
        var stored = root().orElseThrow();
        recent.root(stored);
        return stored;
    }

    @Override
    public void replaceRoot(byte[] root) {
        change("UPDATE {schema}.person_keys_root SET root = ?", (Object) root);
        recent.root(root);
    }

    @Override
    public Optional<byte[]> owner() {
        return find(OWNER);
    }

    @Override
    public void replaceOwner(byte[] owner) {
        change(
                "INSERT INTO {schema}.person_keys VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET key = excluded.key",
                OWNER,
                owner);
    }

    @Override
    public boolean has(KeyFile file) {
        return switch (file.kind()) {
            case KEY -> find(file.name()).isPresent();
            case TOMBSTONE -> row(file.name()).filter(Optional::isEmpty).isPresent();
            case LINK ->
                read(session -> session.marks()
                                .confirmedRow(
                                        session,
                                        "SELECT " + CommitMark.WRITER
                                                + " FROM {schema}.person_keys_links WHERE person = ? AND message = ?",
                                        _ -> true,
                                        file.name(),
                                        file.message()))
                        .isPresent();
        };
    }

    @Override
    public List<String> existing(Collection<String> names) {
        return read(session -> session.query(
                "SELECT name FROM {schema}.person_keys WHERE name = ANY(?::text[]) AND key IS NOT NULL",
                row -> row.getString(1),
                (Object) names.toArray(String[]::new)));
    }

    @Override
    public Optional<byte[]> find(String name) {
        return row(name).flatMap(key -> key);
    }

    /** Returns the row of a name, if it has one, as its key. */
    private Optional<Optional<byte[]>> row(String name) {
        return read(session -> session.marks()
                .confirmedRow(
                        session,
                        "SELECT key, " + CommitMark.WRITER + " FROM {schema}.person_keys WHERE name = ?",
                        row -> Optional.ofNullable(row.getBytes(1)),
                        name));
    }

    @Override
    public Optional<byte[]> add(String name, Supplier<byte[]> fresh) {
        return row(name).orElseGet(() -> {
            var key = fresh.get();
            creating.accept(KeyFile.key(name));
            if (change("INSERT INTO {schema}.person_keys VALUES (?, ?) ON CONFLICT DO NOTHING", name, key) == 0) {
                return find(name);
            }
            remember(KeyFile.key(name), key);
            return Optional.of(key);
        });
    }

    @Override
    public void destroy(String name) {
        if (!has(KeyFile.tombstone(name))) {
            creating.accept(KeyFile.tombstone(name));
            change(
                    "INSERT INTO {schema}.person_keys VALUES (?, NULL) ON CONFLICT (name) DO UPDATE SET key = NULL",
                    name);
            remember(KeyFile.tombstone(name), new byte[0]);
        }
        recent.drop(List.of(name));
        var due = unsampleAt;
        if (due != null && System.nanoTime() - due >= 0) {
            unsample(UNSAMPLE_PAUSE);
        }
    }

    @Override
    public void remove(Collection<String> names) {
        recent.drop(names);
        change("DELETE FROM {schema}.person_keys WHERE name = ANY(?::text[]) AND key IS NOT NULL", (Object)
                names.toArray(String[]::new));
    }

    @Override
    public void link(String person, String message) {
        creating.accept(KeyFile.link(person, message));
        change("INSERT INTO {schema}.person_keys_links VALUES (?, ?) ON CONFLICT DO NOTHING", person, message);
        remember(KeyFile.link(person, message), new byte[0]);
    }

    @Override
    public List<String> linked(String person) {
        return read(session -> session.query(
                "SELECT message FROM {schema}.person_keys_links WHERE person = ?", row -> row.getString(1), person));
    }

    @Override
    public Collection<String> undestroyed(Collection<String> names) {
        recent.drop(names);
        return read(
                session -> session.query(UNDESTROYED, row -> row.getString(1), (Object) names.toArray(String[]::new)));
    }

    @Override
    public Set<KeyFile> list(String slice) {
        // Names are hexadecimal.
        var end = slice + "g";
        return read(session -> {
            var files = new HashSet<>(session.query(
                    "SELECT name, key IS NULL FROM {schema}.person_keys WHERE name >= ? AND name < ?",
                    row -> row.getBoolean(2) ? KeyFile.tombstone(row.getString(1)) : KeyFile.key(row.getString(1)),
                    slice,
                    end));
            files.addAll(session.query(
                    "SELECT person, message FROM {schema}.person_keys_links WHERE person >= ? AND person < ?",
                    row -> KeyFile.link(row.getString(1), row.getString(2)),
                    slice,
                    end));
            return files;
        });
    }

    private <T> T read(Database.Work<T> work) {
        return naming(place.isSeparate(), () -> database.read(work));
    }

    /** Commits one statement durably, in one round trip, and returns the number of rows that it has changed. */
    private int change(String sql, Object... values) {
        var statement = new Sql(sql + " RETURNING true", List.of(values));
        return read(session -> Database.atomically(session, List.of(statement), _ -> true))
                .size();
    }

    private void remember(KeyFile file, byte[] content) {
        if (place.ofStore() == null) {
            recent.add(file, content);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
