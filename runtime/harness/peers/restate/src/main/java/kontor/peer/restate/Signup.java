package kontor.peer.restate;

import dev.restate.sdk.Context;
import dev.restate.sdk.annotation.Handler;
import dev.restate.sdk.annotation.Service;
import java.time.Duration;

/** Creates an account, and sends one mail now and one in 14 days. */
@Service
public class Signup {
    public record Customer(String id, String email, String plan) {}

    @Handler
    public void signup(Context context, Customer customer) {
        AccountClient.fromContext(context, customer.id())
                .create(new Account.Profile(customer.email(), customer.plan()))
                .await();
        var mails = EmailClient.fromContext(context).send();
        mails.deliver(new Email.Mail(customer.email(), "welcome"));
        mails.deliver(new Email.Mail(customer.email(), "trial-over"), Duration.ofDays(14));
    }

    /** Shows the harness that the server reaches this program. */
    @Handler
    public void ready(Context context) {}
}
