package kontor.peer.restate;

import dev.restate.sdk.Context;
import dev.restate.sdk.annotation.Handler;
import dev.restate.sdk.annotation.Service;
import java.util.concurrent.atomic.AtomicLong;

/** Records a mail as a side effect. Like the other contenders, it talks to no mail server. */
@Service
public class Email {
    private final AtomicLong sent = new AtomicLong();

    public record Mail(String to, String template) {}

    @Handler
    public void deliver(Context context, Mail mail) {
        context.run(String.class, () -> mail.template() + " to " + mail.to());
        sent.incrementAndGet();
    }

    long sent() {
        return sent.get();
    }
}
