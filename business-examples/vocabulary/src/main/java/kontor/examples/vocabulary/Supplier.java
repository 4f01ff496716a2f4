package kontor.examples.vocabulary;

/**
 * The supplier of a product.
 *
 * @param name the name
 * @param email the mail address for orders
 */
public record Supplier(String name, String email) {}
