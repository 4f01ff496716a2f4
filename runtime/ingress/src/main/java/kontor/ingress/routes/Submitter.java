package kontor.ingress.routes;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import kontor.ingress.http.Call;
import kontor.ingress.http.Prefer;
import kontor.kernel.message.Message;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Admitted;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Passes messages to the gateway, and limits the number of requests that wait for runs. */
public final class Submitter {
    private final Gateway gateway;
    private final Semaphore free;
    private final int maxWaiting;

    public Submitter(Gateway gateway, int maxWaiting) {
        this.gateway = gateway;
        this.free = new Semaphore(maxWaiting);
        this.maxWaiting = maxWaiting;
    }

    /**
     * Submits messages, blocks until they are durable, and then waits for their runs for up to {@code wait}.
     *
     * @param fresh whether their ids were just generated, so that they cannot be duplicates
     */
    public List<Admitted> submit(List<Message> messages, Duration wait, boolean fresh) {
        if (wait.isZero()) {
            return Futures.await(gateway.submit(messages, wait, fresh));
        }
        if (!free.tryAcquire()) {
            throw new KontorException(
                    Code.TOO_MANY_WAITING,
                    maxWaiting + " requests are waiting for their runs already (http.limits.waiters); send it"
                            + " without Prefer: wait, or again later. Nothing was stored");
        }
        try {
            return Futures.await(gateway.submit(messages, wait, fresh));
        } finally {
            free.release();
        }
    }

    public Admitted submit(Message message, Duration wait, boolean fresh) {
        return submit(List.of(message), wait, fresh).getFirst();
    }

    /**
     * Submits the message of a request, whose id is from {@link IdGenerator#forMessage}, and waits as long as is
     * allowed.
     */
    public Admitted submitAndWait(Call call, Message message) {
        return submit(message, Prefer.MAX_WAIT, call.idempotencyKey() == null);
    }

    /** Like {@link #submitAndWait}, but the header {@code Prefer} can shorten the wait. */
    public Admitted submitAsPreferred(Call call, Message message) {
        var wait = Prefer.waitTime(call.headers());
        return submit(message, wait == null ? Prefer.MAX_WAIT : wait, call.idempotencyKey() == null);
    }

    public int waiting() {
        return maxWaiting - free.availablePermits();
    }
}
