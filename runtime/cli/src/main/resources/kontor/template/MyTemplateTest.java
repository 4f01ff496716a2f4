package my.template;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static my.template.Order.Status.*;

import my.template.Order.Place;
import my.template.Order.Ship;
import org.junit.jupiter.api.Test;

class MyTemplateTest {
    static final Place ORDER = new Place("o-1", "ada@example.com", "teapot");

    @Test
    void anOrderIsShippedWheneverTheNodeDies() {
        rehearse(MyTemplate.class)
                .when($.Order.placed, ORDER)
                .when($.Order.shipped, new Ship("o-1"))
                .afterCrashAtEveryStep()
                .thenUpdates($.Order, order -> order.status() == SHIPPED);
    }

    @Test
    void anOrderIsLateAfterThreeDays() {
        rehearse(MyTemplate.class)
                .when($.Order.placed, ORDER)
                .after(days(3))
                .thenUpdates($.Order, order -> order.status() == LATE);
    }
}
