package kontor.sdk;

import java.util.function.Supplier;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.InsideStep;
import kontor.sdk.spi.Run;

/** A client or pool that is declared once, and opened once for each release. The runtime holds it. */
final class ReleaseResource<T> implements Supplier<T> {
    private final Opener<T> opener;

    ReleaseResource(Opener<T> opener) {
        if ((Run.CURRENT.isBound() || InsideStep.current() != null) && !isInStaticInitialiser()) {
            throw new KontorException(
                    Code.RESOURCE_IN_RULE,
                    "resource(...) was used while a rule executes, which would open another one each time; declare it"
                            + " once, in a field of the business or in a static field");
        }
        this.opener = opener;
    }

    // A class is initialised by its first use, which may be in a rule.
    private static boolean isInStaticInitialiser() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
    }

    @Override
    public T get() {
        return InsideStep.required("a resource").resource(this, opener);
    }
}
