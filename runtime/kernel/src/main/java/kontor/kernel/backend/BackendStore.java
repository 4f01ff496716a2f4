package kontor.kernel.backend;

import kontor.kernel.port.Store;

/** A store over a {@link Backend}. A subclass only opens and closes its backend. */
public abstract class BackendStore implements Store {
    /** Returns the ports of this store's rows. */
    protected abstract Backend backend();
}
