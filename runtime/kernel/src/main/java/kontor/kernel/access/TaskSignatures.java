package kontor.kernel.access;

import java.time.Instant;
import java.util.Optional;

/**
 * Signs the links by which tasks are decided. A signature names the task, the address to which it was mailed, and when.
 * It is valid only while that address is the task's assignee, so nobody gains anything by having one mailed to themselves.
 */
public record TaskSignatures(Signer signer) {
    /** The first segment of a link's path, which is {@code /decide/TASK/SIGNATURE}. */
    public static final String AREA = "decide";

    private static final String PURPOSE = "task link";

    public String sign(String task, String recipient, Instant now) {
        return signer.token(now, PURPOSE, task, recipient);
    }

    /** Returns when the signature was made; empty if it was not made for this task and assignee. */
    public Optional<Instant> verify(String task, String assignee, String signature) {
        return signer.timeOf(signature, PURPOSE, task, assignee);
    }
}
