package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** The durable state of flow control. A shard writes these rows with its records, and reads all of them when it recovers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Pass.class, name = "pass"),
    @JsonSubTypes.Type(value = GateEntry.class, name = "entry"),
    @JsonSubTypes.Type(value = Notice.class, name = "notice")
})
public sealed interface FlowRow permits Pass, GateEntry, Notice {
    /** Unique in its shard. */
    String name();
}
