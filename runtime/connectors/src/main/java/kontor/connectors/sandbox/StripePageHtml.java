package kontor.connectors.sandbox;

import static kontor.kernel.text.Html.escape;

import org.jspecify.annotations.Nullable;

/** The views of the sandbox's payment page. They have no scripts, and no field into which anybody could type a real card. */
final class StripePageHtml {
    private static final String STYLE = """
            :root { color-scheme: light dark; --line: light-dark(#c9ced8, #4b5363); --soft: light-dark(#535b6b, #aeb6c5) }
            body { margin: 0; font: 1rem/1.45 system-ui, sans-serif; background: light-dark(#f3f4f7, #14171d) }
            header { padding: .6rem 1rem; text-align: center; background: #ffdf8a; color: #3d2c00 }
            main { max-width: 36rem; margin: 2rem auto; padding: 1.75rem; border-radius: .75rem; overflow-wrap: anywhere;
              background: light-dark(#fff, #1f242d); box-shadow: 0 1px 4px #0002 }
            h1 { margin: 0; font-size: 1.25rem }
            h2 { margin: 1.5rem 0 .6rem; font-size: .95rem; color: var(--soft) }
            main > :last-child { margin-bottom: 0 }
            .amount { margin: 0; font-size: 2.25rem; font-weight: 700 }
            form { display: grid; gap: .6rem; grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr)) }
            button { padding: .7rem .9rem; border: 1px solid var(--line); border-radius: .5rem; background: none; color: inherit;
              font: inherit; font-weight: 600; text-align: left; cursor: pointer }
            button:hover { border-color: currentColor }
            small { display: block; font-weight: 400; color: var(--soft) }
            .first button { border-color: transparent; background: #2b50c8; color: #fff; text-align: center }
            :focus-visible { outline: 3px solid light-dark(#2b50c8, #9db4ff); outline-offset: 2px }
            [role=alert] { padding: .7rem .9rem; border-radius: .5rem; background: #fde8e8; color: #8a1414 }
            a { color: light-dark(#2b50c8, #9db4ff) }
            """;

    private StripePageHtml() {}

    static SandboxResponse choices(int status, StripeSession session, String error) {
        var terms = session.terms();
        var pays = terms.amount() > 0;
        var others = button("3ds", "Card with 3-D Secure", "The bank asks for confirmation.")
                + button("decline", "Declined card", "You can try again.")
                + button("debit", "Bank debit that settles", "A debit takes one minute.")
                + button("debit-fails", "Bank debit that fails", "A debit fails after one minute.")
                + button("close", (pays ? "Pay" : "Save") + " and close the tab", "You do not return to the business.")
                + (pays ? button("dispute", "Pay and dispute", "The bank takes the money back.") : "");
        return page(
                status,
                terms.title(),
                amount(terms)
                        + (terms.saves()
                                ? "<p>Your payment method is saved for later payments.</p>"
                                : "<p>One-time payment</p>")
                        + (error.isEmpty() ? "" : "<p role=\"alert\">" + escape(error) + "</p>")
                        + "<div class=\"first\">" + form(button("card", pays ? "Pay by card" : "Save a card", ""))
                        + "</div>"
                        + "<h2>Or try another outcome</h2>" + form(others)
                        + link(terms.cancelUrl(), "Go back"));
    }

    static SandboxResponse challenge(StripeSession session) {
        return page(
                200,
                "3-D Secure",
                amount(session.terms()) + "<p>Your bank asks you to confirm that this is your card.</p>"
                        + form(button("3ds-pass", "Pass authentication", "")
                                + button("3ds-fail", "Fail authentication", "")));
    }

    static SandboxResponse left() {
        return page(
                200,
                "You can close this tab",
                "<p>The card was accepted, and nobody has told the business. It finds out when it next asks, usually within minutes.</p>");
    }

    static SandboxResponse complete(StripeSession session) {
        return page(
                200,
                "This checkout is complete",
                "<p>It cannot be submitted again.</p>" + link(session.successUrl(), "Return to the business"));
    }

    static SandboxResponse expired(StripeSession session) {
        return page(
                410,
                "This checkout has expired",
                "<p>Nothing was charged here. Open your payment link again.</p>"
                        + link(session.terms().cancelUrl(), "Go back"));
    }

    static SandboxResponse unknown() {
        return page(404, "This checkout does not exist", "<p>Open your payment link again.</p>");
    }

    private static String amount(StripeSessionTerms terms) {
        return terms.amount() == 0
                ? ""
                : "<p class=\"amount\">" + StripeSessionTerms.display(terms.amount(), terms.currency()) + "</p>";
    }

    private static String form(String buttons) {
        return "<form method=\"post\">" + buttons + "</form>";
    }

    private static String button(String action, String label, String hint) {
        return "<button name=\"action\" value=\"" + action + "\">" + label
                + (hint.isEmpty() ? "" : " <small>" + hint + "</small>") + "</button>\n";
    }

    private static String link(@Nullable String url, String label) {
        return url == null ? "" : "<p><a href=\"" + escape(url) + "\">" + label + "</a></p>";
    }

    private static SandboxResponse page(int status, String title, String body) {
        return new SandboxResponse(status, "text/html; charset=utf-8", """
                <!doctype html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta name="referrer" content="no-referrer">
                <title>%1$s (sandbox)</title>
                <style>%2$s</style>
                </head>
                <body>
                <header><strong>Kontor sandbox.</strong> This page stands in for Stripe Checkout. No money moves.</header>
                <main><h1>%1$s</h1>%3$s</main>
                </body>
                </html>
                """.formatted(escape(title), STYLE, body));
    }
}
