package kontor.node.cli;

import org.jspecify.annotations.Nullable;

/** Nothing responded, or the response did not come from a Kontor node. */
final class NodeUnreachableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NodeUnreachableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
