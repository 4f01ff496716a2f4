package kontor.ingress.http;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.access.TaskSignatures;
import kontor.kernel.access.UnsubscribeSignatures;
import kontor.kernel.port.StripeCheckout;
import kontor.sdk.pages.Pages;
import org.jetbrains.annotations.ApiStatus;

/** The paths whose routes check a signature or token instead of a credential. They accept any query, because mail services add parameters. */
@ApiStatus.Internal
public enum LinkArea {
    WEBHOOKS("/webhooks/"),
    DECISIONS("/" + TaskSignatures.AREA + "/"),
    PAGES(Pages.PATH),
    CHECKOUT(StripeCheckout.PATH),
    UNSUBSCRIBE(UnsubscribeSignatures.PATH);

    private static final LinkArea[] ALL = values();
    private static final Set<String> SEGMENTS =
            Arrays.stream(ALL).map(area -> area.prefix.replace("/", "")).collect(Collectors.toUnmodifiableSet());

    private final String prefix;

    LinkArea(String prefix) {
        this.prefix = prefix;
    }

    /** Returns whether a call is for one of them. */
    public static boolean contains(Call call) {
        return SEGMENTS.contains(call.path().getFirst());
    }

    /** Returns whether a problem at this path is shown as a page. The page of a decision words its own. */
    public static boolean showsProblemsAsPages(String path) {
        return Arrays.stream(ALL)
                .anyMatch(area -> area != WEBHOOKS && area != DECISIONS && path.startsWith(area.prefix));
    }
}
