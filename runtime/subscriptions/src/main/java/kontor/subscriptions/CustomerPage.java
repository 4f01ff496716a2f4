package kontor.subscriptions;

import static kontor.sdk.Do.*;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.function.Consumer;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.pages.PageRequest;
import kontor.sdk.pages.PageResponse;
import kontor.sdk.pages.Pages;
import kontor.sdk.words.Money;
import kontor.subscriptions.SubscriptionAccount.Status;
import kontor.subscriptions.ledger.Book;
import kontor.subscriptions.ledger.Terms;
import org.jspecify.annotations.Nullable;

/** Answers the requests behind a customer's link. An upgrade takes effect at once, and a downgrade or a cancellation at the end of the period. */
record CustomerPage(Product product, PageRequest request, SubscriptionAccount row) {
    static PageResponse answer(Product product, PageRequest request) {
        var own =
                where($.SubscriptionAccount.token.is(request.token()), $.SubscriptionAccount.product.is(product.name));
        return db.list($.SubscriptionAccount, own).stream()
                .findFirst()
                .map(row -> new CustomerPage(product, request, product.book(row).row()).answer())
                .orElseGet(PageResponse::notFound);
    }

    static String methodLinkOf(SubscriptionAccount row) {
        return "method:" + row.id();
    }

    static When timeOf(Terms wanted, Book book) {
        return book.terms() instanceof Terms present
                        && book.row().status() == Status.ACTIVE
                        && wanted.isDowngradeFrom(present)
                ? When.AT_PERIOD_END
                : When.NOW;
    }

    private PageResponse answer() {
        var action = request.field("action");
        if (!request.isPost()) {
            return switch (action) {
                case "choose" -> choose(false);
                case "cancel" -> view().mayCancel() ? view().cancellation() : view().overview(null);
                default -> view().overview(null);
            };
        }
        return switch (action) {
            case "choose" -> choose(true);
            case "cancel" -> view().mayCancel() ? operate(book -> book.cancel(When.AT_PERIOD_END)) : home();
            case "keep" -> view().mayKeep() ? operate(Book::resume) : home();
            case "method" -> askForMethod(null);
            case "pay" -> pay(request.field("invoice"));
            default -> home();
        };
    }

    private PageView view() {
        return new PageView(product, row, language());
    }

    private @Nullable Locale language() {
        return row.locale() == null ? request.language() : row.locale();
    }

    private PageResponse home() {
        return PageResponse.redirect("./" + request.token());
    }

    private PageResponse operate(Consumer<Book> operation) {
        product.operate(row.account(), book -> {
            book.actForCustomer();
            book.localize(language(), book.row().zone());
            operation.accept(book);
        });
        return home();
    }

    private PageResponse choose(boolean isConfirmed) {
        var choice = view().choiceOf(request.field("plan"), request.field("interval"), request.field("seats"))
                .orElse(null);
        if (choice == null) {
            return view().overview("choice");
        }
        var book = product.book(row);
        var terms = product.catalogue.terms(choice, row.currency(), book.terms());
        var quote = product.quote(row, choice, timeOf(terms, book));
        // A renewal or a new price may have come between the question and the answer.
        if (!isConfirmed
                || exceeds(quote.dueNow(), request.field("dueNow"))
                || exceeds(quote.price(), request.field("price"))) {
            return view().confirmation(terms, quote, isConfirmed);
        }
        if (!terms.isFree() && !hasPaymentMethod()) {
            return askForMethod(terms);
        }
        return operate(current -> product.subscribe(current, terms, timeOf(terms, current)));
    }

    private static boolean exceeds(Money amount, String shown) {
        return !shown.matches("\\d{1,18}(\\.\\d{1,4})?") || amount.amount().compareTo(new BigDecimal(shown)) > 0;
    }

    private boolean hasPaymentMethod() {
        var known = db.find($.StripeCustomer, row.account());
        return known.filter(customer -> customer.paymentMethod() != null).isPresent()
                || api.stripe.hasPaymentMethod(
                        known.map(customer -> customer.customer()).orElse(row.account()));
    }

    private PageResponse askForMethod(@Nullable Terms wish) {
        var _ = operate(book -> book.wish(wish));
        return open(CheckoutLink.Request.forPaymentMethod(methodLinkOf(row), row.account())
                .in(row.currency().getCurrencyCode()));
    }

    private PageResponse pay(String id) {
        boolean isPayable = product.ownsInvoice(id)
                && db.find($.Invoice, id)
                        .filter(invoice -> invoice.account().equals(row.account()) && product.isOwed(invoice))
                        .isPresent();
        return isPayable ? open(CheckoutLink.Request.forInvoice(id).savingMethod()) : home();
    }

    private PageResponse open(CheckoutLink.Request wanted) {
        var returning = wanted.validFor(days(1)).returningTo(Pages.url(product.name, request.token()));
        var link = send(
                $.CheckoutLink.request,
                language() instanceof Locale language ? returning.inLanguage(language) : returning);
        return link.url() == null ? home() : PageResponse.redirect(link.url());
    }
}
