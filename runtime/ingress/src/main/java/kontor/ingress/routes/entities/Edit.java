package kontor.ingress.routes.entities;

import java.util.List;
import kontor.ingress.bodies.Schema;

/** What has been written in Kontor, and not by an import, that an imported row would undo. */
@Schema(name = "ImportEdit", required = true)
record Edit(
        Kind kind,

        @Schema("The edited fields to which the row gives other values")
        List<String> fields,

        @Schema("The time of the newest of these writes") String time) {
    enum Kind {
        /** The values are those with which the entity was first created in Kontor. */
        CREATED,
        CHANGED,
        DELETED
    }

    /** What an import does with a row that would undo an edit. */
    enum Choice {
        KEEP,
        OVERWRITE
    }
}
