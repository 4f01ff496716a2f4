package kontor.ingress.routes.live;

import java.util.function.Supplier;

/** A request for a read that may be live. Only then is its identity needed. */
public record ParsedRead(Supplier<LiveRead> identity, Evaluation evaluation) {}
