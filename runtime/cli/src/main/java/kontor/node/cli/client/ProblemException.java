package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;

/** The node responded with a problem document (RFC 9457). */
public final class ProblemException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final transient JsonNode problem;

    ProblemException(int status, JsonNode problem) {
        super(problem.path("detail").asText("refused"));
        this.status = status;
        this.problem = problem;
    }

    public int status() {
        return status;
    }

    public JsonNode problem() {
        return problem;
    }

    /** Returns whether the same request may succeed a little later. */
    public boolean isTemporary() {
        return status == 429 || status == 503;
    }
}
