package kontor.harness.workload;

import java.util.Locale;
import java.util.function.BiConsumer;
import kontor.harness.report.Table;

/** Everything that can be measured. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum Workload {
    TRACK(Requests::track),
    HOT(Requests::hot),
    TRANSFER(Transfers::run),
    SAGA(Sagas::run),
    SIGNUP(Requests::signup),
    SMALL_SIGNUP(Requests::smallSignup),
    API(Requests::api),
    STEP(Requests::step),
    SLEEP_1M(Sleepers::run),
    WAKE(Waiters::run),
    GATE(Burst::run),
    EACH_1M(Sweep::run),
    IMPORT(Imports::run),
    QUERY(Readings::query),
    EXPAND(Readings::expand),
    SEARCH(Search::run),
    TENANT(Tenants::run),
    LIVE(LiveQueries::run),
    RECOVER(Restarts::recover),
    FAILOVER(Failover::run),
    ROLLING(Rolling::run),
    START(Restarts::start),
    BACKUP(Backups::track),
    RESTORE(Backups::restore),
    GROWTH(Growth::run),
    AGED(Aged::run),
    BACKLOG(Backlog::run),
    RENEWALS(Renewals::run),
    SOAK(Soak::run),
    JMH(Jmh::run);

    final BiConsumer<Session, Table> body;

    Workload(BiConsumer<Session, Table> body) {
        this.body = body;
    }

    boolean hasPeers() {
        return isStream() || this == GROWTH;
    }

    boolean hasStores() {
        return hasClusters() || this == IMPORT || this == SOAK;
    }

    boolean hasClusters() {
        return isStream() || this == FAILOVER || this == ROLLING || this == LIVE;
    }

    /** Whether it is a stream of requests that runs on every store. */
    boolean isStream() {
        return isTrack() || this == TRANSFER || this == SAGA || this == SIGNUP || this == SMALL_SIGNUP;
    }

    boolean isTrack() {
        return this == TRACK || this == HOT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
