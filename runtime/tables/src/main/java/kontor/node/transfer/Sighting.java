package kontor.node.transfer;

/**
 * A cell that serves as evidence or as an example.
 *
 * @param cell its text
 * @param line its line, or 0 if that is unknown
 */
record Sighting(String cell, long line) {
    /** Begins a question about this cell, as in {@code line 2, column 'Born': '01/02/2024'}. */
    String in(String column) {
        return (line == 0 ? "" : "line " + line + ", ") + "column '" + column + "': " + Cells.quoted(cell);
    }

    @Override
    public String toString() {
        return Cells.quoted(cell) + (line == 0 ? "" : " in line " + line);
    }
}
