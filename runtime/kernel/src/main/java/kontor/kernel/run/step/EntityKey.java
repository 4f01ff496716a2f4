package kontor.kernel.run.step;

import kontor.kernel.model.NounModel;

/** An entity, by its noun in the running code. */
record EntityKey(NounModel noun, String id) {
    /** Returns the target of its steps. */
    String target() {
        return noun.name() + "/" + id;
    }

    // A noun's own equality compares its whole shape.
    @Override
    public boolean equals(Object other) {
        return other instanceof EntityKey key
                && id.equals(key.id)
                && noun.name().equals(key.noun.name());
    }

    @Override
    public int hashCode() {
        return 31 * noun.name().hashCode() + id.hashCode();
    }
}
