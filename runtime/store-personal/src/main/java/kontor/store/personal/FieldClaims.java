package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.sdk.words.Condition.Operator;

/**
 * A field that is personal and unique, and the entry of the {@link PersonalRegistry} which says that its values are claimed. The entry
 * names all on which a claim depends, so it does not hold for a release that renames the field or changes its type or default.
 */
record FieldClaims(NounModel noun, FieldShape field) {
    /** Returns the beginning of the field's entry under any release. */
    String prefix() {
        return noun.firstName() + "." + field.names().getFirst() + " claimed ";
    }

    /** Returns the entry for claims that may lack the rows written from a time on; {@link Instant#MAX} if they lack none. */
    String entry(Instant until) {
        return form() + until;
    }

    /** Returns the time in the field's entry; empty if the claims cannot be relied on. */
    Optional<Instant> completeUntil(Set<String> entries) {
        var form = form();
        return entries.stream()
                .filter(entry -> entry.startsWith(form))
                .map(entry -> Instant.parse(entry.substring(form.length())))
                .findAny();
    }

    private String form() {
        var type = field.shape() instanceof Shape.Choice choice ? choice.names() : field.shape();
        return prefix() + Ids.hash(noun.name(), field.name(), type.toString(), Json.text(erased())) + " ";
    }

    /** Returns the value that the field shows after an erasure, which has no claim. */
    JsonNode erased() {
        return Matching.at(Entities.normal(noun, Json.object().putNull(field.name())), field.name());
    }

    /** Returns the claim of a value that is not null, as it is stored. */
    Store.Claim claim(KeyCache keys, String id, JsonNode value, long version) {
        var entity = new EntityState(1, null, null, false, Json.object().set(field.name(), value), "");
        return digested(
                keys,
                noun,
                UniqueValues.claim(noun, id, UniqueValues.held(noun, entity).getFirst(), version));
    }

    /** Returns the claim of a personal value as it is stored. */
    static Store.Claim digested(KeyCache keys, NounModel noun, Store.Claim claim) {
        var digest = keys.stored().digest(noun.firstName() + "\u0000" + claim.value());
        return new Store.Claim(claim.noun(), claim.field(), digest, claim.id(), claim.version());
    }

    static Filter writtenSince(Instant time) {
        return new Filter.Compare("updatedAt", Operator.GTE, Json.of(time));
    }
}
