package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** Parses the cells of one column. All cells are inspected before the first is parsed. */
interface CellParser {
    /** Inspects a cell for evidence of the column's format. */
    default void inspect(String cell, long line) {}

    /** Inspects a cell whose line is unknown. */
    default void inspect(String cell) {
        inspect(cell, 0);
    }

    /** Resolves the remaining ambiguities. Throws {@link Unclear} if a question is not answered. */
    default void settle(Questions questions) {}

    /** Parses a cell, or throws {@link CellFormatException}. */
    JsonNode parse(String cell);

    /** Describes how the column is interpreted, such as {@code date, day first}. */
    String description();

    /** Returns the guesses and omissions in reading the column. */
    default List<Note> notes() {
        return List.of();
    }
}
