package kontor.node.policy;

import java.io.IOException;
import java.nio.file.Path;
import kontor.node.access.Caller;
import kontor.node.change.Sources;

/** A lender's nouns with each kind of reference, as in docs/add/queries.md. */
public final class Lending {
    static final Sources SOURCES = Sources.of("lending", "Loans")
            .type(
                    "lending.Branch",
                    "@Noun public record Branch(String id, java.math.BigDecimal budget, @Nullable String notes) {}")
            .type("lending.Borrower", """
                    @Noun
                    public record Borrower(String id, @Indexed String bank, @Personal String name, @Indexed @Nullable String country,
                            @Nullable Ref<Branch> branch, @Nullable Ref<Borrower> partner, @Nullable Long score) {}
                    """)
            .type("lending.Loan", """
                    import java.math.BigDecimal;

                    @Noun
                    public record Loan(String id, @Indexed String bank, @Was("debtor") @Indexed @Nullable Ref<Borrower> borrower,
                            List<Ref<Borrower>> guarantors, Status status, BigDecimal amount, @Was("charge") BigDecimal fee, String currency, long cents,
                            java.time.@Nullable LocalDate due, @Nullable List<Pledge> pledges, @Nullable Money cover, @Nullable Locale language) {
                        public enum Status { OPEN, LATE }
                        public record Pledge(String branch) {}
                        public record Money(BigDecimal amount, String currency) {}
                        @Verb(reply = Loan.class) public record Repay(String id, BigDecimal amount) {}
                        @Verb public record Score(String id) {}
                    }
                    """)
            .type("lending.Loans", """
                    public final class Loans implements Business {
                        final Policy clerks = Policy.forRole("clerk")
                                .writes($.Loan).whose($.Loan.bank, "bank")
                                .reads($.Borrower).whose($.Borrower.bank, "bank").only($.Borrower.name, $.Borrower.country, $.Borrower.branch)
                                .reads($.Borrower, where($.Borrower.bank.is("public"))).only($.Borrower.country)
                                .reads($.Branch)
                                .sends($.Loan.repay).about($.Loan);

                        final Rule repay = on($.Loan.repay, payment -> {
                            if (payment.amount().signum() < 0) {
                                throw refuse("a repayment is positive");
                            }
                            return db.update($.Loan, payment.id(), $.Loan.amount.minus(payment.amount()));
                        });

                        final Rule score = on($.Loan.score, asked -> {
                            while (db.get($.Loan, asked.id()).status() == Loan.Status.OPEN) {
                                db.atomically(tx -> {
                                    tx.update($.Loan, asked.id(), $.Loan.cents.plus(1L));
                                    tx.update($.Borrower, "of-" + asked.id(), $.Borrower.score.plus(1L));
                                });
                            }
                        });
                    }
                    """);

    private Lending() {}

    /** Starts a node with the branch bern and its borrower ada, of the bank alpha. */
    public static Ticketing start(Path folder, String settings) throws IOException {
        var site = new Ticketing(folder, SOURCES, settings);
        site.create("Branch", "{'id':'bern','budget':7.50}");
        site.create(
                "Borrower",
                "{'id':'ada','bank':'alpha','name':'Ada Lovelace','country':'CH','branch':'bern','score':7}");
        return site;
    }

    public static Caller clerk(Ticketing site, String bank) {
        return site.key(Ticketing.fresh("clerk"), "'clerk'", "{'bank':'" + bank + "'}");
    }
}
