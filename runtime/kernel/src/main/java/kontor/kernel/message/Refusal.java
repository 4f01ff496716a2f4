package kontor.kernel.message;

import java.util.List;
import kontor.kernel.model.Problem;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** A refusal of external input, with every problem and its location. */
public final class Refusal extends KontorException {
    private static final long serialVersionUID = 1L;
    private final transient List<Problem> problems;

    public Refusal(String code, String message, List<Problem> problems) {
        super(code, message);
        this.problems = problems;
    }

    public Refusal(Code code, String message, List<Problem> problems) {
        this(code.id(), message, problems);
    }

    /** Returns a refusal with one problem. */
    public static Refusal at(Code code, String pointer, String detail) {
        return at(code.id(), pointer, detail);
    }

    /** The same for the text of a code. */
    public static Refusal at(String code, String pointer, String detail) {
        return new Refusal(code, detail, List.of(new Problem(pointer, detail)));
    }

    /** Returns a refusal of input that does not fit its shape. The message reports the first problem. */
    public static Refusal misfit(Code code, String what, List<Problem> problems) {
        return misfit(code.id(), what, problems);
    }

    /** The same for the text of a code. */
    public static Refusal misfit(String code, String what, List<Problem> problems) {
        var first = problems.getFirst();
        return new Refusal(code, what + " does not fit: " + first.detail() + " (" + first.pointer() + ")", problems);
    }

    public List<Problem> problems() {
        return problems;
    }
}
