package kontor.templates;

import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.core.RangeFunction;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.util.Map;

/** Pebble's {@code range} and {@code ..}, which build their whole list: a number in a mail's data could fill the heap. */
final class BoundedRange extends RangeFunction {
    private static final int MAX_LENGTH = 1_000_000;

    @Override
    public Object execute(Map<String, Object> arguments, PebbleTemplate self, EvaluationContext context, int line) {
        if (arguments.get("start") instanceof Number start && arguments.get("end") instanceof Number end) {
            long step = arguments.get("increment") instanceof Number given ? given.longValue() : 1;
            // Near the ends of long, Pebble's counter would overflow, and never reach its end.
            var overflows = Math.abs(end.doubleValue()) + Math.abs((double) step) >= (double) Long.MAX_VALUE;
            if (step != 0 && (overflows || (end.doubleValue() - start.doubleValue()) / step > MAX_LENGTH)) {
                throw new PebbleException(
                        null,
                        "the range from " + start + " to " + end + " has more than " + MAX_LENGTH + " numbers",
                        line,
                        self.getName());
            }
        }
        return super.execute(arguments, self, context, line);
    }
}
