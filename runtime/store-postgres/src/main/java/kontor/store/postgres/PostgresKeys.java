package kontor.store.postgres;

import java.sql.SQLException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;
import kontor.store.spi.StoreOptions;

/** Keeps the persons' keys in tables, next to a store or in a database of their own. A row without a key is a tombstone. */
final class PostgresKeys implements KeyStorage {
    private static final int FORMAT = 1;
    /** Shards create keys at the same time, and PostgreSQL syncs their commits together. */
    static final int CONNECTIONS = 8;

    private static final String TABLES = """
            CREATE TABLE {schema}.person_keys_root(one boolean PRIMARY KEY DEFAULT true CHECK (one), format int NOT NULL, root bytea NOT NULL);
            CREATE TABLE {schema}.person_keys(name text COLLATE "C" PRIMARY KEY, key bytea);
            CREATE TABLE {schema}.person_keys_links(person text COLLATE "C", message text COLLATE "C", PRIMARY KEY (person, message))""";

    private static final String UNDESTROYED = """
            SELECT given FROM unnest(?::text[]) given
            WHERE EXISTS (
                SELECT FROM (SELECT given UNION ALL SELECT message FROM {schema}.person_keys_links WHERE person = given) owned(name)
                WHERE NOT EXISTS (SELECT FROM {schema}.person_keys k WHERE k.name = owned.name AND k.key IS NULL))""";

    private final In place;
    private final Database database;
    private final Consumer<KeyFile> creating;

    /**
     * The storage in a schema.
     *
     * @param isSeparate whether it is named by {@code personal.postgres} rather than {@code store.postgres}
     */
    record In(PostgresSettings settings, boolean isSeparate) implements Configured {
        @Override
        public String address() {
            return "the tables person_keys* in " + settings.place();
        }

        @Override
        public KeyStorage open(Consumer<KeyFile> creating) {
            return new PostgresKeys(
                    this, naming(isSeparate, () -> new Database(settings, "keys", CONNECTIONS)), creating);
        }
    }

    private PostgresKeys(In place, Database database, Consumer<KeyFile> creating) {
        this.place = place;
        this.database = database;
        this.creating = creating;
    }

    /** Reads {@code kontor.personal.postgres}. */
    static Optional<Configured> separate(StoreOptions source) {
        var url = source.text("personal.postgres.url");
        var password = source.rotatingSecret("personal.postgres.password-file");
        var schema = source.text("personal.postgres.schema");
        return url.isBlank()
                ? Optional.empty()
                : naming(
                        true,
                        () -> Optional.of(
                                new In(PostgresSettings.of(PostgresUrl.rotating(url, password), schema), true)));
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
                    .replace("KONTOR_POSTGRES_", "KONTOR_PERSONAL_POSTGRES_")
                    .replace("store.postgres.", "personal.postgres.");
            throw new KontorException(e.code(), "for the persons' keys: " + text, e);
        }
    }

    @Override
    public void prepare() {
        read(connected -> Database.transaction(connected, session -> {
            Tables.lock(session);
            if (!exists(session)) {
                // IF NOT EXISTS would need the right to create schemas.
                if (session.first("SELECT FROM pg_namespace WHERE nspname = ?", _ -> true, schema())
                        .isEmpty()) {
                    session.update("CREATE SCHEMA {schema}");
                }
                session.update(TABLES);
            }
            return true;
        }));
    }

    private boolean exists(Session session) throws SQLException {
        return session.first(
                        "SELECT FROM pg_tables WHERE schemaname = ? AND tablename = 'person_keys_root'",
                        _ -> true,
                        schema())
                .isPresent();
    }

    private String schema() {
        return place.settings().schema();
    }

    @Override
    public Optional<byte[]> root() {
        return read(session -> exists(session)
                ? session.first("SELECT format, root FROM {schema}.person_keys_root", row -> {
                    requireFormat(row.getInt(1));
                    return row.getBytes(2);
                })
                : Optional.empty());
    }

    private void requireFormat(int format) {
        if (format > FORMAT) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    place.address() + " have the format " + format + ", and this release reads up to " + FORMAT
                            + "; use a newer release");
        }
    }

    @Override
    public byte[] addRoot(byte[] root) {
        return root().orElseGet(() -> {
            prepare();
            change("INSERT INTO {schema}.person_keys_root VALUES (true, ?, ?) ON CONFLICT DO NOTHING", FORMAT, root);
            return root().orElseThrow();
        });
    }

    @Override
    public void replaceRoot(byte[] root) {
        change("UPDATE {schema}.person_keys_root SET root = ?", (Object) root);
    }

    @Override
    public boolean has(KeyFile file) {
        return switch (file.kind()) {
            case KEY -> find(file.name()).isPresent();
            case TOMBSTONE -> row(file.name()).filter(Optional::isEmpty).isPresent();
            case LINK ->
                read(session -> session.first(
                                "SELECT FROM {schema}.person_keys_links WHERE person = ? AND message = ?",
                                _ -> true,
                                file.name(),
                                file.message()))
                        .isPresent();
        };
    }

    @Override
    public Optional<byte[]> find(String name) {
        return row(name).flatMap(key -> key);
    }

    /** Returns the row of a name, if it has one, as its key. */
    private Optional<Optional<byte[]>> row(String name) {
        return read(session -> session.first(
                "SELECT key FROM {schema}.person_keys WHERE name = ?",
                row -> Optional.ofNullable(row.getBytes(1)),
                name));
    }

    @Override
    public Optional<byte[]> add(String name, Supplier<byte[]> fresh) {
        return row(name).orElseGet(() -> {
            var key = fresh.get();
            creating.accept(KeyFile.key(name));
            return change("INSERT INTO {schema}.person_keys VALUES (?, ?) ON CONFLICT DO NOTHING", name, key) == 1
                    ? Optional.of(key)
                    : find(name);
        });
    }

    @Override
    public void destroy(String name) {
        if (!has(KeyFile.tombstone(name))) {
            creating.accept(KeyFile.tombstone(name));
            change(
                    "INSERT INTO {schema}.person_keys VALUES (?, NULL) ON CONFLICT (name) DO UPDATE SET key = NULL",
                    name);
        }
    }

    @Override
    public void link(String person, String message) {
        creating.accept(KeyFile.link(person, message));
        change("INSERT INTO {schema}.person_keys_links VALUES (?, ?) ON CONFLICT DO NOTHING", person, message);
    }

    @Override
    public List<String> linked(String person) {
        return read(session -> session.query(
                "SELECT message FROM {schema}.person_keys_links WHERE person = ?", row -> row.getString(1), person));
    }

    @Override
    public Collection<String> undestroyed(Collection<String> names) {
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
        return read(session -> {
            try (var statement = session.prepare(
                    "BEGIN ISOLATION LEVEL READ COMMITTED; " + Database.DURABLY + "; " + sql + "; COMMIT", values)) {
                statement.execute();
                statement.getMoreResults();
                statement.getMoreResults();
                return statement.getUpdateCount();
            } catch (SQLException e) {
                Database.rollBack(session.connection(), e);
                throw e;
            }
        });
    }

    @Override
    public void close() {
        database.close();
    }
}
