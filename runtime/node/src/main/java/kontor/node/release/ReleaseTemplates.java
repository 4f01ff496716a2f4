package kontor.node.release;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.connectors.Renderer;
import kontor.connectors.Templates;
import kontor.node.text.SavedText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Renders a mail with the newest template that fits it. A run in an older release may name a removed template, or pass
 * fields under their earlier names.
 */
final class ReleaseTemplates implements Renderer {
    private static final Set<String> MISFITS = Code.ids(Code.NO_TEMPLATE, Code.TEMPLATE_VALUE_MISSING);

    private final @Nullable Path folder;
    private final Templates newest;
    private final Supplier<Stream<ClassLoader>> older;

    ReleaseTemplates(@Nullable Path folder, ClassLoader newest, Supplier<Stream<ClassLoader>> older) {
        this.folder = folder;
        this.newest = of(newest);
        this.older = older;
    }

    private Templates of(ClassLoader release) {
        return new Templates(List.of(release), folder, SavedText::of);
    }

    @Override
    public Templates.Rendered render(String template, Map<String, ?> data) {
        return fitting(templates -> templates.render(template, data));
    }

    @Override
    public String text(String file, Map<String, ?> data) {
        return fitting(templates -> templates.text(file, data));
    }

    private <T> T fitting(Function<Templates, T> rendering) {
        try {
            return rendering.apply(newest);
        } catch (KontorException misfit) {
            if (!MISFITS.contains(misfit.code())) {
                throw misfit;
            }
            return older.get()
                    .flatMap(release -> attempt(release, rendering).stream())
                    .findFirst()
                    .orElseThrow(() -> misfit);
        }
    }

    private <T> Optional<T> attempt(ClassLoader release, Function<Templates, T> rendering) {
        try {
            return Optional.of(rendering.apply(of(release)));
        } catch (KontorException misfit) {
            return Optional.empty();
        }
    }
}
