package kontor.store.postgres;

import java.util.Collection;
import java.util.Optional;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Roster;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.KeyStorage;
import kontor.store.spi.StoreSite;

/** Opens and examines a schema. */
record ConfiguredPostgres(PostgresSettings settings) implements ConfiguredStore {
    @Override
    public boolean shared() {
        return true;
    }

    // Without host and database: nodes may reach one database under several names, as through a pooler.
    @Override
    public String identity() {
        return PostgresProvider.NAME + "/" + settings.schema();
    }

    @Override
    public Optional<Roster> roster() {
        return Optional.of(new PostgresRoster(settings));
    }

    @Override
    public Optional<KeyStorage.Configured> keyStorage() {
        return Optional.of(new PostgresKeys.In(settings, false));
    }

    @Override
    public String place() {
        return settings.place();
    }

    @Override
    public JournalStore open(StoreSite site, Collection<NounModel> nouns, Meters meters) {
        return asItIs(site);
    }

    @Override
    public JournalStore asItIs(StoreSite site) {
        throw new KontorException(Code.NOT_SUPPORTED, place() + " cannot be opened");
    }
}
