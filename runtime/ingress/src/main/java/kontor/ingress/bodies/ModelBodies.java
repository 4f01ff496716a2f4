package kontor.ingress.bodies;

import static kontor.ingress.bodies.Schema.NOUN;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.EntityState;
import org.jspecify.annotations.Nullable;

/** The bodies that hold a business's own nouns and verbs. The schema of each interface comes from the model alone. */
public final class ModelBodies {
    private ModelBodies() {}

    @Schema(name = "Event")
    public interface Event {}

    /** The payload of the verb in the path. */
    public interface Payload {}

    /** The payload of the verb in the path, without the subject, which the path names too. */
    public interface AboutEntity {}

    @Schema(name = NOUN + "New")
    public interface NewEntity {}

    @Schema(name = NOUN + "Change")
    public interface EntityChange {}

    @Schema(name = NOUN + "Import")
    public interface Import {}

    /** A field's value in an {@link EntityChange}. */
    @Schema(name = "Operator", with = "'minProperties':1,'maxProperties':1,'additionalProperties':false")
    public record Operator(JsonNode $set, BigDecimal $inc, JsonNode $append, JsonNode $remove) {}

    @Schema(name = "CloudEvent", required = true)
    public record CloudEvent(
            @Schema(with = "'const':'1.0'") String specversion,
            String id,
            String source,
            String type,
            @Omitted @Nullable String subject,
            @Omitted @Nullable Instant time,
            @Omitted @Nullable String datacontenttype,
            @Omitted @Nullable ObjectNode data) {}

    /** An entity. The reply to a write omits the state if the caller may not read it. */
    @Schema(name = NOUN + "Row", required = true)
    public record Row(
            String id,
            long version,
            Instant createdAt,
            Instant updatedAt,
            @Omitted @Nullable JsonNode state,

            @Schema("The values of an earlier version as they were written, if today's record shows them differently")
            @Omitted
            @Nullable
            ObjectNode asWritten,

            @Schema("By field of the parameter expand: the referenced row or null, or a list of those")
            @Omitted
            @Nullable
            ObjectNode expanded) {
        @SuppressWarnings("NullAway") // Only an entity that has never existed has no times.
        public static Row of(String id, EntityState entity) {
            var state = Objects.<JsonNode>requireNonNullElse(entity.state(), NullNode.getInstance());
            return new Row(id, entity.version(), entity.createdAt(), entity.updatedAt(), state, null, null);
        }

        public Row withoutState() {
            return new Row(id, version, createdAt, updatedAt, null, null, null);
        }

        public Row with(@Nullable ObjectNode written) {
            return new Row(id, version, createdAt, updatedAt, state, written, expanded);
        }

        public Row expandedBy(ObjectNode referenced) {
            return new Row(id, version, createdAt, updatedAt, state, asWritten, referenced);
        }
    }

    @Schema(name = NOUN + "Rows", required = true)
    public record Rows(List<Row> items, @Nullable String cursor) {}

    @Schema(name = NOUN + "Found", required = true)
    public record Found(List<Scored> items, @Nullable String cursor) {}

    @Schema(required = true)
    public record Scored(@JsonUnwrapped Row row, double score) {}
}
