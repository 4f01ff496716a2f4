package my.template

import kontor.sdk.Business
import kontor.sdk.Do.*
import kontor.sdk.builtin.Email.Mail
import my.template.Order.Status.*

/** Follows an order from its placement to the request for feedback. */
class MyTemplate : Business {
    val order = on(`$`.Order.placed) { placed ->
        val order = db.create(`$`.Order, Order(placed.id, placed.customer, placed.item, PLACED))
        send(`$`.Email.send, Mail.text(order.customer, "Thank you", "We have your order: ${order.item}"))

        // Waits for the message, three days at most; a restart does not matter
        val shipped = next(`$`.Order.shipped, `$`.Order.id.`is`(order.id), days(3))
        db.update(`$`.Order, order.id, `$`.Order.status.to(if (shipped.isPresent) SHIPPED else LATE))
    }

    val feedback = on(`$`.Order.status.becomes(SHIPPED)) { order ->
        sleep(days(30))
        send(`$`.Email.send, Mail.text(order.customer, "How is it?", "Are you happy with your ${order.item}?"))
    }
}
