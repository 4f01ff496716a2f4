package kontor.kernel.builtin;

/**
 * The request to the connector {@code keys}.
 *
 * @param id the key's id
 */
public record KeyWanted(String id) {}
