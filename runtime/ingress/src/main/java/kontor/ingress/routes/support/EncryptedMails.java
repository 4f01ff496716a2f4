package kontor.ingress.routes.support;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.run.DelayedSend;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;

/**
 * Finds the mails to an entity while {@code Delivery.to} is encrypted: among the latest deliveries, and from the steps of its runs. The
 * claims by which a personal value is found elsewhere have one holder each, so they cannot index a recipient.
 */
record EncryptedMails(Lookup deliveries, RelatedRows related, SendSteps sends) {
    private static final int LATEST = 200;
    private static final String PREFIX = "Delivery/";

    /** Returns them, newest first, and notes if there may be others. */
    List<EntityRow> read() {
        var latest = deliveries.rows().rows(Filter.EVERY, Lookup.NEWEST_FIRST, LATEST, null);
        var found = new LinkedHashMap<String, EntityRow>();
        var followsRuns =
                latest.cursor() != null && deliveries.context().store().indexesSubjects();
        Stream.concat(latest.items().stream(), followsRuns ? ofRuns() : Stream.empty())
                .filter(row -> related.hasAddress(
                        Matching.at(row.entity().state(), "to").asText()))
                .forEach(row -> found.put(row.id(), row));
        if (latest.cursor() != null) {
            related.note("Delivery.to is encrypted and has no index, so only the latest "
                    + latest.items().size() + " deliveries to anybody"
                    + (followsRuns ? " and the mails that this entity's latest runs have sent" : "")
                    + " were searched. A filter on the table of deliveries searches all.");
        }
        return found.values().stream()
                .sorted(Comparator.comparing((EntityRow row) ->
                                Objects.requireNonNull(row.entity().createdAt()))
                        .reversed())
                .toList();
    }

    // The caller need not be allowed to see these runs: nothing of them is shown, and each delivery is read with the
    // caller's rights.
    private Stream<EntityRow> ofRuns() {
        var store = deliveries.context().store();
        int most = RelatedRuns.PER_SUBJECT * related.limit();
        return related.subjects().stream()
                .flatMap(subject -> Futures.await(store.runsAbout(subject, null, null, most, null)).items().stream())
                .filter(run -> !run.type().equals(Names.WRITE))
                .flatMap(run -> sends.of(run).stream())
                .filter(step -> related.isRecipientOf(
                        step.target(),
                        DelayedSend.of(step.request()).map(DelayedSend::data).orElse(step.request())))
                .sorted(Comparator.comparing(StepRecord::startedAt).reversed())
                .map(SendSteps::message)
                .distinct()
                .flatMap(this::createdFor)
                .limit(related.limit() + 1L);
    }

    private Stream<EntityRow> createdFor(String message) {
        var store = deliveries.context().store();
        return Futures.await(store.message(Message.RUNS, message)).stream()
                .flatMap(logged -> logged.runs().stream())
                .flatMap(run -> Futures.await(store.run(run.id())).stream())
                .flatMap(run -> run.steps().stream())
                .filter(step -> StepKind.CREATE.is(step) && step.target().startsWith(PREFIX))
                .flatMap(step -> deliveries.byId(step.target().substring(PREFIX.length())));
    }
}
