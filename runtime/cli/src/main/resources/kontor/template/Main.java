package my.template;

import kontor.testkit.LocalNode;

/** Runs the business in this process, for a debugger. */
public final class Main {
    public static void main(String[] args) {
        LocalNode.run(args);
    }
}
