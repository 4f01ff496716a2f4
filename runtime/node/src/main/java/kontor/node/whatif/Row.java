package kontor.node.whatif;

/** The noun and the id of an entity. */
record Row(String noun, String id) implements Comparable<Row> {
    /** Parses {@code Noun/id}. */
    static Row of(String target) {
        int slash = target.indexOf('/');
        return new Row(target.substring(0, slash), target.substring(slash + 1));
    }

    @Override
    public int compareTo(Row other) {
        int order = noun.compareTo(other.noun);
        return order == 0 ? id.compareTo(other.id) : order;
    }
}
