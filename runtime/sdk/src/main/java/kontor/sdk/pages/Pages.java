package kontor.sdk.pages;

import java.util.Map;
import java.util.regex.Pattern;
import kontor.sdk.Do;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Command;
import org.jetbrains.annotations.ApiStatus;

/**
 * Serves web pages at {@code /pages/NAME/TOKEN}, for people who have a link and no account. The token is one of {@code user.newToken()}, and the rule
 * decides what it stands for.
 */
public final class Pages {
    /** The path of pages, before their name. */
    @ApiStatus.Internal
    public static final String PATH = "/pages/";

    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,39}");

    private Pages() {}

    /** Declares the rule that answers each {@code GET} and {@code POST} of a page. Email scanners open links, so only a {@code POST} should change anything. */
    public static Rule.On<PageRequest> serve(String name, Answer<PageRequest, PageResponse> body) {
        return Do.on(verb(name), body);
    }

    /** Returns the command that carries the requests for a page, with which a rehearsal can visit it. */
    public static Command<PageRequest, PageResponse> verb(String name) {
        return new Command<>(typeOf(checked(name)), PageRequest.class, PageResponse.class);
    }

    /** Returns the URL of a page. This is a step, which is refused (KON-1805) on a production node without {@code http.public-url}. */
    public static String url(String name, String token) {
        return Run.current().call(Template.CONNECTOR, "address", Map.of(), String.class) + PATH + checked(name) + "/"
                + token;
    }

    /** Returns the type of the messages that carry the requests for a page. */
    @ApiStatus.Internal
    public static String typeOf(String name) {
        return "kontor.page-" + name;
    }

    private static String checked(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a page is named '" + name
                    + "'; expected up to 40 small letters, digits and dashes, such as my-orders");
        }
        return name;
    }
}
