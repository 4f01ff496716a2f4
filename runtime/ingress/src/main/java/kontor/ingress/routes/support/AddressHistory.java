package kontor.ingress.routes.support;

import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.EntityRow;

/** The mail addresses in a row's first and latest versions. A correction renames no account, and an address can pass to another row. */
record AddressHistory(EntityRow row, List<Use> uses) {
    private static final int LATEST_CHANGES = 100;

    record Use(List<String> spellings, Instant since, boolean hasPassedOn) {}

    static AddressHistory of(Lookup lookup, EntityRow row) {
        var noun = lookup.rows().noun();
        var fields = noun.fields().stream()
                .filter(field -> field.shape() instanceof Shape.Text && (field.unique() || Accounts.isAddress(field)))
                .map(FieldShape::name)
                .filter(field -> lookup.obstacle(field) == null)
                .toList();
        long version = row.entity().version();
        // A policy may hide the history, and the row that has the address now.
        if (Accounts.isProvided(noun)
                || fields.isEmpty()
                || version == 1
                || !lookup.rows().scope().isWhole()) {
            return new AddressHistory(row, List.of());
        }
        var store = lookup.context().store();
        var events = Stream.of(
                        store.history(noun.name(), row.id(), 0, 1),
                        store.history(noun.name(), row.id(), Math.max(1, version - LATEST_CHANGES), LATEST_CHANGES))
                .flatMap(page -> Futures.await(page).stream())
                .toList();
        return new AddressHistory(
                row,
                fields.stream()
                        .flatMap(field -> uses(lookup, row, field, events))
                        .toList());
    }

    private static Stream<Use> uses(Lookup lookup, EntityRow row, String field, List<EntityEvent> events) {
        var first = new LinkedHashMap<List<String>, Instant>();
        events.forEach(event -> first.putIfAbsent(
                Accounts.spellings(event.change().path(field).asText()).toList(), event.time()));
        first.remove(List.<String>of());
        return first.entrySet().stream()
                .map(address -> new Use(
                        address.getKey(),
                        address.getValue(),
                        lookup.newest(field, address.getKey(), 2).items().stream()
                                .anyMatch(holder -> !holder.id().equals(row.id()))));
    }

    /** Returns those that no other row has now. */
    List<String> kept() {
        return uses.stream()
                .filter(use -> !use.hasPassedOn)
                .flatMap(use -> use.spellings.stream())
                .distinct()
                .toList();
    }

    /** Whether another row now has an address that this one has no longer. */
    boolean hasLostOne(List<String> present) {
        return uses.stream().anyMatch(use -> use.hasPassedOn && !present.containsAll(use.spellings));
    }

    /** Returns when the row first had an address. */
    Instant since(String address) {
        return uses.stream()
                .filter(use -> use.spellings.contains(address))
                .map(Use::since)
                .min(Comparator.naturalOrder())
                .orElse(Objects.requireNonNull(row.entity().createdAt()));
    }
}
