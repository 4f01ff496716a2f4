package kontor.node.cli.client;

import org.jspecify.annotations.Nullable;

/** Nothing responded, or the response did not come from a Kontor node. */
public final class NodeUnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NodeUnreachableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
