package kontor.examples.vocabulary;

import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** The stock of the shop's products. */
@Noun
public interface Inventory {
    /**
     * Reserves units of a product for an order; refused if too few are in stock.
     *
     * @param product the product
     * @param quantity the number of units
     * @param order the order's id
     */
    @Verb(value = "reserve", reply = Reserved.class)
    record Reserve(@Subject String product, @AtLeast(1) int quantity, String order) {}

    /**
     * Returns reserved units to the stock.
     *
     * @param product the product
     * @param quantity the number of units
     * @param order the order's id
     */
    @Verb(value = "release", action = true)
    record Release(@Subject String product, @AtLeast(1) int quantity, String order) {}

    /**
     * A reservation.
     *
     * @param product the product
     * @param quantity the units reserved
     * @param left the units left in stock
     */
    record Reserved(String product, int quantity, long left) {}
}
