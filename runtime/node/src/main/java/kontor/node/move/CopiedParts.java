package kontor.node.move;

import java.util.ArrayList;
import java.util.List;

/** Takes a copy through every {@link StorePart}, and collects what its owner must be told. */
public final class CopiedParts {
    private final List<String> notes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** One way to copy a store. */
    @FunctionalInterface
    public interface Way<E extends Exception> {
        /** Copies one part. Blocks. */
        Outcome copy(StorePart part) throws E;
    }

    /** What has become of one part. */
    public sealed interface Outcome {
        /** The copy has the whole part, or the store has nothing of the kind. */
        Outcome COPIED = new Copied(List.of());

        /** Returns {@link #COPIED} if there are no problems. */
        static Outcome unless(List<String> problems) {
            return problems.isEmpty() ? COPIED : new Incomplete(problems);
        }
    }

    /** The copy has the whole part. */
    public record Copied(List<String> notes) implements Outcome {}

    /** The copy lacks the part on purpose; the note says what to do instead. */
    public record LeftOut(String note) implements Outcome {}

    /** The copy lacks something that it should have. */
    public record Incomplete(List<String> problems) implements Outcome {}

    /** Copies all parts, and returns this. */
    public <E extends Exception> CopiedParts copy(Way<E> way) throws E {
        for (var part : StorePart.values()) {
            switch (way.copy(part)) {
                case Copied copied -> notes.addAll(copied.notes());
                case LeftOut leftOut -> notes.add(leftOut.note());
                case Incomplete incomplete -> problems.addAll(incomplete.problems());
            }
        }
        return this;
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the problems of the parts so far. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    public boolean isComplete() {
        return problems.isEmpty();
    }
}
