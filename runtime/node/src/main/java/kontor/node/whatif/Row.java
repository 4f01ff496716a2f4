package kontor.node.whatif;

import kontor.kernel.model.Model;

/** The noun and the id of an entity. */
record Row(String noun, String id) implements Comparable<Row> {
    /** Returns the same entity under the name that its noun has in a model. */
    Row in(Model model) {
        var known = model.noun(noun);
        return known == null ? this : new Row(known.name(), id);
    }

    @Override
    public int compareTo(Row other) {
        int order = noun.compareTo(other.noun);
        return order == 0 ? id.compareTo(other.id) : order;
    }
}
