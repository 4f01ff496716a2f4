package my.template

import kontor.sdk.Do.days
import kontor.testkit.Rehearsal.rehearse
import my.template.Order.Status.*
import org.junit.jupiter.api.Test

class MyTemplateTest {
    private val order = Order.Place("o-1", "ada@example.com", "teapot")

    @Test
    fun `an order is shipped whenever the node dies`() {
        rehearse(MyTemplate::class.java)
            .`when`(`$`.Order.placed, order)
            .`when`(`$`.Order.shipped, Order.Ship("o-1"))
            .afterCrashAtEveryStep()
            .thenUpdates(`$`.Order) { it.status == SHIPPED }
    }

    @Test
    fun `an order is late after three days`() {
        rehearse(MyTemplate::class.java)
            .`when`(`$`.Order.placed, order)
            .after(days(3))
            .thenUpdates(`$`.Order) { it.status == LATE }
    }
}
