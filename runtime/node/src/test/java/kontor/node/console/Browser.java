package kontor.node.console;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType.LaunchOptions;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kontor.node.Patience;
import kontor.testkit.tools.TestTools;

/** Chromium in headless mode, driven by Playwright. */
final class Browser implements AutoCloseable {
    private static final long PATIENCE_MILLIS = Patience.USUAL.toMillis();
    private static final Map<String, String> ENVIRONMENT = Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1");

    private final Playwright playwright;
    private final com.microsoft.playwright.Browser browser;

    Browser() {
        var program = find(TestTools.installed());
        PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
        playwright = Playwright.create(new Playwright.CreateOptions().setEnv(ENVIRONMENT));
        var options = new LaunchOptions()
                .setExecutablePath(program)
                .setArgs(arguments())
                .setTimeout(PATIENCE_MILLIS);
        browser = playwright.chromium().launch(options);
    }

    /** Returns the program, or fails with the command that installs it. */
    static Path find(TestTools tools) {
        return tools.find("chromium");
    }

    // Chromium's sandbox does not work for root, and builds in containers run as root.
    private static List<String> arguments() {
        return Optional.of(System.getProperty("user.name")).filter("root"::equals).stream()
                .map(_ -> "--no-sandbox")
                .toList();
    }

    /** Opens a separate window. */
    Window open(String url, com.microsoft.playwright.Browser.NewContextOptions options) {
        return new Window(browser.newContext(options.setBaseURL(url)));
    }

    @Override
    public void close() {
        browser.close();
        playwright.close();
    }

    /** A window; closing it fails if its page has logged an error. */
    static final class Window implements AutoCloseable {
        // The browser itself logs every unsuccessful response; the page shows what it means.
        private static final Pattern ANSWER = Pattern.compile("Failed to load resource: the server responded with.*");

        private final BrowserContext context;
        private final Page page;
        private final List<String> complaints = new ArrayList<>();

        private Window(BrowserContext context) {
            this.context = context;
            this.page = context.newPage();
            page.setDefaultTimeout(PATIENCE_MILLIS);
            page.onPageError(complaints::add);
            page.onConsoleMessage(message -> {
                if (message.type().equals("error")
                        && !ANSWER.matcher(message.text()).matches()) {
                    complaints.add(message.text());
                }
            });
        }

        Page page() {
            return page;
        }

        /** Opens a page of the console and waits until it is drawn. */
        Page go(String place) {
            page.navigate("/#/" + place);
            page.waitForSelector("main h1");
            return page;
        }

        /** Opens a page and waits until it has any content; the tests of the pages check which. */
        Page goFilled(String place) {
            go(place);
            page.waitForSelector("main :is(tbody a, tbody button, tbody code, article, dl.facts, canvas)");
            return page;
        }

        @Override
        public void close() {
            context.close();
            if (!complaints.isEmpty()) {
                throw new AssertionError("the page complained: " + complaints);
            }
        }
    }
}
