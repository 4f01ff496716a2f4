package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.READ;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.access.Permission;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Leads from an entry of a history to the other entities that its transaction has changed. */
public final class TransactionRoutes {
    private final ApiContext context;

    // A noun of an application may be called Transaction.
    @Schema(name = "TransactionChanges", required = true)
    record Changes(
            @Schema("The transaction, as the entries of a history name it")
            String id,

            List<Item> items,

            @Schema("Whether entities are left out because the caller may not read their nouns")
            boolean filtered,

            @Schema("False if some changes are still being written, or cannot be found")
            boolean complete) {}

    record Item(String noun, String id, long version, String event, ObjectNode change) {
        static Item of(TransactionRing.Member member) {
            var entry = HistoryRoutes.Entry.of(member.noun(), member.event());
            return new Item(member.noun().name(), member.id(), entry.version(), entry.event(), entry.change());
        }
    }

    public TransactionRoutes(ApiContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        return Stream.of("/db/{noun}/id/{id}", "/db/{noun}/{id}")
                .map(entity -> Route.get(
                                entity + "/transaction",
                                "All changes of the transaction that wrote a version of an entity",
                                Changes.class,
                                this::changes,
                                "transaction:version")
                        .needs(RequiredAccess.noun(READ)))
                .toList();
    }

    private Reply changes(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var asked = call.query().number("version", 1);
        long version = asked == null ? context.entity(noun, id).version() : asked;
        var ring = TransactionRing.through(context.model(), context.store(), noun, id, version)
                .orElseThrow(() -> none(noun, id, version));
        var items = ring.members().stream()
                .filter(member ->
                        call.rights().has(Permission.noun(READ, member.noun().name())))
                .map(Item::of)
                .sorted(Comparator.comparing(Item::noun).thenComparing(Item::id))
                .toList();
        return Reply.json(
                200, new Changes(ring.id(), items, items.size() < ring.members().size(), ring.isClosed()));
    }

    private static KontorException none(NounModel noun, String id, long version) {
        return version == 0
                ? HistoryRoutes.unknown(noun, id)
                : new KontorException(
                        Code.NOT_FOUND,
                        "no transaction has written version " + version + " of " + noun.name() + " '" + id
                                + "'; give the ?version of an entry of its history that names a transaction");
    }
}
