package my.template;

import static kontor.sdk.Do.*;
import static my.template.Order.Status.*;

import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;

/** Follows an order from its placement to the request for feedback. */
public final class MyTemplate implements Business {
    final Rule order = on($.Order.placed, placed -> {
        var order = db.create($.Order, new Order(placed.id(), placed.customer(), placed.item(), PLACED));
        send($.Email.send, Mail.text(order.customer(), "Thank you", "We have your order: " + order.item()));

        // Waits for the message, three days at most; a restart does not matter
        var shipped = next($.Order.shipped, $.Order.id.is(order.id()), days(3));
        db.update($.Order, order.id(), $.Order.status.to(shipped.isPresent() ? SHIPPED : LATE));
    });

    final Rule feedback = on($.Order.status.becomes(SHIPPED), order -> {
        sleep(days(30));
        send($.Email.send, Mail.text(order.customer(), "How is it?", "Are you happy with your " + order.item() + "?"));
    });
}
