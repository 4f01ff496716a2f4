package kontor.store.advice;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.kernel.model.NounModel;
import kontor.kernel.where.Filter;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each form of query once that has read far more rows than it returned. The stores measure the rows. */
public final class WastefulQueries {
    /** A query that reads fewer rows is never logged. */
    public static final int MIN_ROWS = 1_000;

    static final int MAX_FORMS_PER_NOUN = 100;

    private static final int MIN_RATIO = 20;
    private static final Logger LOG = LoggerFactory.getLogger(WastefulQueries.class);

    private final Indexing indexing;
    private final Map<String, Set<String>> logged = new ConcurrentHashMap<>();

    public WastefulQueries(Indexing indexing) {
        this.indexing = indexing;
    }

    /** Begins to watch a query. */
    public Watch watch(NounModel noun, Filter where, List<Sort<?>> sorts) {
        return watch(noun, where, sorts, () -> IndexAdvice.of(noun, indexing, where, sorts));
    }

    /** Begins to watch a query for which the caller has the advice. Without any, it is not logged. */
    public Watch watch(NounModel noun, Filter where, List<Sort<?>> sorts, Supplier<@Nullable String> advice) {
        return new Watch(noun.name(), () -> QueryForm.of(noun, where, sorts), advice);
    }

    /** One execution of a query. */
    public final class Watch {
        private final String noun;
        private final Supplier<String> form;
        private final Supplier<@Nullable String> advice;

        private Watch(String noun, Supplier<String> form, Supplier<@Nullable String> advice) {
            this.noun = noun;
            this.form = form;
            this.advice = advice;
        }

        /** Whether the query could be logged, for a store in which measuring has a cost. */
        public boolean isWorthMeasuring() {
            var forms = logged.getOrDefault(noun, Set.of());
            return forms.size() < MAX_FORMS_PER_NOUN && advice.get() != null && !forms.contains(form.get());
        }

        /** Reports the query's work. The rows that went into a count or a sum count as returned. */
        public void ended(long read, long returned) {
            if (read < MIN_ROWS || read / MIN_RATIO < returned || !isWorthMeasuring()) {
                return;
            }
            var forms = logged.computeIfAbsent(noun, _ -> ConcurrentHashMap.newKeySet());
            if (forms.add(form.get())) {
                LOG.warn(
                        "{} a query of {} ({}) read about {} rows to find {}. {}. {}",
                        Code.WASTEFUL_QUERY,
                        noun,
                        form.get(),
                        read,
                        returned,
                        advice.get(),
                        forms.size() < MAX_FORMS_PER_NOUN
                                ? "Queries of this form are logged once"
                                : "No further queries of this noun are logged");
            }
        }
    }
}
