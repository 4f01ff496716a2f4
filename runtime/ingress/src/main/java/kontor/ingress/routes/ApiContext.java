package kontor.ingress.routes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.InstantSource;
import kontor.ingress.IngressSettings;
import kontor.ingress.http.Call;
import kontor.kernel.entity.EntityState;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.policy.RowScope;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The dependencies that the routes of one release share.
 *
 * @param settings the server's settings
 * @param model the nouns, verbs and rules of the release
 * @param gateway the node's shards, for operations and live state
 * @param store the read side of the store
 * @param clock the node's clock
 * @param submitter passes messages to the gateway
 * @param ids generates missing ids
 * @param files the files of the businesses
 */
public record ApiContext(
        IngressSettings settings,
        Model model,
        Gateway gateway,
        Queries store,
        InstantSource clock,
        Submitter submitter,
        IdGenerator ids,
        ServedFiles files) {
    /** Returns a noun by its name. Refused (KON-1404) with the closest names if there is none. */
    public NounModel noun(String name) {
        var noun = model.noun(name);
        if (noun == null) {
            var known = model.nouns().stream().map(NounModel::name).toList();
            throw new KontorException(
                    Code.NOT_FOUND,
                    "there is no noun '" + name + "'; " + Nearest.hint(name, known, "GET /db lists the nouns"));
        }
        return noun;
    }

    /** Returns the rows of the noun in the path, as far as the caller may read them. */
    public VisibleRows rows(Call call) {
        return rows(call, noun(call.variable("noun")));
    }

    /** Returns the rows of a noun, as far as the caller may read them. */
    public VisibleRows rows(Call call, NounModel noun) {
        return rows(call.rights().scope(noun));
    }

    VisibleRows rows(RowScope scope) {
        return new VisibleRows(
                store, scope, model.personal().ofNoun(scope.stored().name()));
    }

    /** Returns the stored state of an entity; {@link EntityState#NONE} if there has never been one. */
    public EntityState entity(NounModel noun, String id) {
        return Futures.await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
    }

    /** Returns the size limit, in bytes, of a request body that holds one message. */
    public int maxBodyBytes() {
        return Admission.MAX_DATA + settings.limits().envelope();
    }

    /** Returns the message that a request sends, from the caller's own source below {@code source}. */
    public Inbound inbound(Call call, String source, String type, JsonNode data) {
        return new Inbound(
                ids.forMessage(call),
                call.source(source),
                type,
                null,
                clock.instant(),
                data,
                "",
                call.by(),
                call.traceparent());
    }
}
