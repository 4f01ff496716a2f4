package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;

/** Writes the rows of a noun as a table that {@link ImportFile} reads back to the same values. */
public interface TableExport {
    /** Writes the fields of an entity. */
    void write(JsonNode state);

    /** Passes the written rows on to the output, as far as the format allows. */
    default void flush() {}

    /** Completes the table after its last row. The output stays open. */
    default void finish() {
        flush();
    }
}
