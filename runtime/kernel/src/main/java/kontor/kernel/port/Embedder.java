package kontor.kernel.port;

/** Computes embeddings, locally or through a service. It may block, so it is never called from an actor. */
public interface Embedder {
    /**
     * Returns the embedding of a text: a unit vector of {@link #dimensions()} numbers.
     *
     * @throws kontor.sdk.KontorException for a permanent refusal (KON-4xxx); any other failure may be retried
     */
    float[] embed(String text);

    /** Returns the number of components of a vector, which is constant for a model. */
    int dimensions();
}
