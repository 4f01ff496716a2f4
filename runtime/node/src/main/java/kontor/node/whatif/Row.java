package kontor.node.whatif;

/** The noun and the id of an entity. */
record Row(String noun, String id) implements Comparable<Row> {
    @Override
    public int compareTo(Row other) {
        int order = noun.compareTo(other.noun);
        return order == 0 ? id.compareTo(other.id) : order;
    }
}
