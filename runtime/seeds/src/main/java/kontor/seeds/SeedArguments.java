package kontor.seeds;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Gives a {@link SeededTest} its seeds, and names the seed in its failure. */
final class SeedArguments extends AnnotationBasedArgumentsProvider<SeededTest> implements InvocationInterceptor {
    @Override
    protected Stream<? extends Arguments> provideArguments(
            ParameterDeclarations parameters, ExtensionContext context, SeededTest test) {
        return Seeds.of(test.value()).stream().mapToObj(seed -> Arguments.of(seed));
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        var seed = (Long) Objects.requireNonNull(call.getArguments().getFirst());
        Seeds.play(seed, _ -> invocation.proceed());
    }
}
