package kontor.kernel.lint;

import java.lang.classfile.Attributes;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.guard.Reach;
import org.jspecify.annotations.Nullable;

/**
 * A line of a method, with the lines that lead to it.
 *
 * @param inBody whether it is reached through one of the {@link Bodies}
 * @param libraryDepth the number of calls since the business's own code; 0 within it
 */
record Frame(Method method, int line, @Nullable Frame caller, boolean inBody, int libraryDepth) {
    Frame at(int other) {
        return new Frame(method, other, caller, inBody, libraryDepth);
    }

    Frame insideBody() {
        return new Frame(method, line, caller, true, libraryDepth);
    }

    /** Whether it is reached through the lambda of {@code db.atomically}. Only there does a method get a transaction. */
    boolean inTransaction() {
        return !inBody
                && (method.key().descriptor().contains("Lkontor/sdk/Db$Transaction;")
                        || (caller != null && caller.inTransaction()));
    }

    /** Returns the last frame in the business's own code. */
    Frame own() {
        return libraryDepth == 0 || caller == null ? this : caller.own();
    }

    String file() {
        return method.owner()
                .findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse(method.key().owner());
    }

    /** Returns the line in {@link #file}, which differs from {@link #line} in inlined code. */
    int sourceLine() {
        return InlinedLines.inSource(method.owner(), line);
    }

    /** Returns the frames as texts, the outermost first. */
    List<String> path() {
        var path = new ArrayList<String>();
        for (var frame = this; frame != null; frame = frame.caller) {
            var text = frame.text();
            if (path.isEmpty() || !path.getFirst().equals(text)) {
                path.addFirst(text);
            }
        }
        return path;
    }

    private String text() {
        var name = method.key().name();
        var place = file() + ":" + sourceLine();
        var written = Reach.written(method.key().owner(), name);
        if (libraryDepth > 0) {
            return written;
        }
        return name.startsWith("lambda$") || name.startsWith("<") ? place : written + " (" + place + ")";
    }
}
