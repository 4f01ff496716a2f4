package kontor.sdk;

import java.util.function.Supplier;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.EagerResource;
import kontor.sdk.spi.InsideStep;
import kontor.sdk.spi.Run;

/** A client or pool that is declared once, and opened once for each release. The runtime holds it. */
final class ReleaseResource<T> implements Supplier<T>, EagerResource {
    private final Opener<T> opener;
    private final Start start;
    private volatile boolean registered;

    enum Start {
        AT_FIRST_USE,
        BEFORE_TRAFFIC
    }

    ReleaseResource(Opener<T> opener, Start start) {
        if ((Run.CURRENT.isBound() || InsideStep.current() != null) && !isInStaticInitialiser()) {
            throw new KontorException(
                    Code.RESOURCE_IN_RULE,
                    "resource(...) was used while a rule executes, which would open another one each time; declare it"
                            + " once, in a field of the business or in a static field");
        }
        this.opener = opener;
        this.start = start;
    }

    // A class is initialised by its first use, which may be in a rule.
    private static boolean isInStaticInitialiser() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
    }

    @Override
    public boolean register() {
        registered = true;
        return start == Start.BEFORE_TRAFFIC;
    }

    @Override
    public Class<?> code() {
        return opener.getClass();
    }

    @Override
    public T get() {
        if (start == Start.BEFORE_TRAFFIC && !registered) {
            throw new KontorException(
                    Code.RESOURCE_IN_RULE,
                    "this eagerResource(...) is in no field of a business, so the node could not open it at its start;"
                            + " assign it to such a field, of the type Supplier");
        }
        return InsideStep.required("a resource").resource(this, opener);
    }
}
