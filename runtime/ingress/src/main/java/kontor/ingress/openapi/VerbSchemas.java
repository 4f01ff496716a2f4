package kontor.ingress.openapi;

import static kontor.ingress.openapi.RecordSchemas.OWN;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Model;
import kontor.kernel.model.Shape;
import kontor.kernel.model.VerbModel;

/** The schemas of the operations that send one verb. Each method publishes a schema and returns a reference to it. */
final class VerbSchemas {
    private final Model model;
    private final ObjectNode published;

    VerbSchemas(Model model, ObjectNode published) {
        this.model = model;
        this.published = published;
    }

    /** The payload without its subject, which the path names. */
    ObjectNode about(VerbModel verb) {
        var schema = JsonSchema.forApi(verb.shape());
        schema.withObjectProperty("properties").remove(verb.subject());
        schema.withArrayProperty("required").removeIf(name -> name.asText().equals(verb.subject()));
        return publish(verb, "About", schema);
    }

    /** The outcome, whose result is the command's reply. */
    ObjectNode done(VerbModel verb) {
        var any = RecordSchemas.name(Done.class, "");
        if (verb.reply() == null) {
            return Schemas.ref(any);
        }
        ObjectNode schema = published.get(any).deepCopy();
        schema.withObjectProperty("properties").set("result", reply(verb, verb.reply()));
        return publish(verb, "Done", schema);
    }

    // An entity has one type in a generated client, whether it is read or answered.
    private ObjectNode reply(VerbModel verb, Shape.Struct reply) {
        return model.nouns().stream()
                .filter(noun -> noun.shape().type() == reply.type() && published.has(noun.name()))
                .findFirst()
                .map(noun -> Schemas.ref(noun.name()))
                .orElseGet(() -> publish(verb, "Reply", JsonSchema.forApi(reply)));
    }

    private ObjectNode publish(VerbModel verb, String kind, ObjectNode schema) {
        var name = OWN + verb.name() + "." + kind;
        published.set(name, schema);
        return Schemas.ref(name);
    }
}
