package kontor.seeds;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;

/** Limits a {@link Simulator} to a sample of its seeds under {@code ./kontor test}. No other test is sampled, because none is played again. */
final class Sampling implements InvocationInterceptor {
    private static final String WANTED = "kontor.seeds.sample";
    private static final ScopedValue<Boolean> APPLIES = ScopedValue.newInstance();

    static boolean applies() {
        return APPLIES.orElse(false);
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        around(invocation::proceed);
    }

    static void around(Executable test) throws Throwable {
        ScopedValue.where(APPLIES, Boolean.getBoolean(WANTED)).call(() -> {
            test.execute();
            return true;
        });
    }
}
