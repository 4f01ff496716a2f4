package kontor.node.cost;

/** One unit of a cost. The text is that of a statement, or of the last statement of a round trip, and otherwise empty. */
record Expense(Cost cost, String text) {
    String line() {
        return switch (cost) {
            case STATEMENTS -> "    " + text.replaceAll("\\s+", " ");
            case TRIPS -> "  end of a round trip";
            case RECORDS, COMMITS, BYTES -> "";
        };
    }
}
