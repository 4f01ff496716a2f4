package kontor.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.InstantSource;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.model.Model;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;

/**
 * What the routes work with.
 *
 * @param settings how the HTTP side is set up
 * @param model what the node knows of its businesses
 * @param gateway the way in
 * @param store where everything is kept; only read here
 * @param clock the time
 * @param submitter the bound on who waits
 * @param ids ids for what comes without one
 */
record ApiContext(
        IngressSettings settings,
        Model model,
        Gateway gateway,
        Queries store,
        InstantSource clock,
        Submitter submitter,
        IdGenerator ids) {
    /** The noun of this name; refused (KON-1404) with the nearest ones when there is none. */
    NounModel noun(String name) {
        var noun = model.noun(name);
        if (noun == null) {
            var known = model.nouns().stream().map(NounModel::name).toList();
            throw new KontorException(
                    "KON-1404",
                    "there is no noun '" + name + "'; " + Nearest.hint(name, known, "GET /db lists the nouns"));
        }
        return noun;
    }

    /** Returns the stored state of an entity; {@link EntityState#NONE} if there has never been one. */
    EntityState entity(NounModel noun, String id) {
        return Futures.join(store.entity(noun.name(), id)).orElse(EntityState.NONE);
    }

    /** Returns the size limit, in bytes, of a request body that holds one message. */
    int maxBodyBytes() {
        return Admission.MAX_DATA + settings.limits().envelope();
    }

    /** Returns the message that a request sends, from the caller's own source below {@code source}. */
    Inbound inbound(Call call, String source, String type, JsonNode data) {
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
