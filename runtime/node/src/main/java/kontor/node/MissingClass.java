package kontor.node;

/**
 * A class that a business's code needs, and that neither its jars nor the node have.
 *
 * @param name its binary name
 * @param neededBy the first place that was found to use it
 */
public record MissingClass(String name, String neededBy) {
    /** Returns the sentence that a start and a check print. */
    public String line() {
        return "no jar has the class " + name + ", which " + neededBy + " needs; add its library to the project's"
                + " dependencies and package it again, or give its jar with --business";
    }
}
