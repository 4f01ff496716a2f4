package kontor.subscriptions.club;

import static kontor.sdk.Do.*;
import static kontor.subscriptions.club.Club.at;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.sdk.words.Money;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import kontor.subscriptions.Interval;
import kontor.subscriptions.ledger.BillingDates;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The worked examples in the documents of other billing products. Where a source gives no year or date, the row has one that fits it. Sources:
 * docs.stripe.com/billing/subscriptions (Prorations, Billing cycle), docs.polar.sh (Proration), docs.getlago.com (Upgrades and downgrades, Assign a plan, Plan model),
 * docs.killbill.io (Catalog examples, Invoice subsystem), chargebee.com/docs (Proration, Next billing date), docs.recurly.com (Only bill what changed,
 * Change subscription, February renewals), docs.zuora.com (Cancel regular charges) and shopify.dev (Recurring app purchases).
 */
class PublishedExamplesTest {

    private static BigDecimal rest(String price, String anchor, String from) {
        var cycle = new BillingDates(Interval.MONTH, false, at(anchor), ZoneOffset.UTC).cycleAt(at(from));
        return cycle.share(eur(price), at(from), cycle.until());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        Stripe: upgrade halfway,          10,    20,    2030-04-01, 2030-04-16, 5.00,   10.00
        Polar: upgrade after a day,       5,     20,    2030-04-01, 2030-04-02, 4.83,   19.33
        Polar: downgrade after a day,     20,    5,     2030-04-01, 2030-04-02, 19.33,  4.83
        Kill Bill: upgrade on day one,    500,   1000,  2021-09-29, 2021-09-29, 500.00, 1000.00
        Chargebee: downgrade,             60,    30,    2012-04-01, 2012-04-21, 20.00,  10.00
        Recurly: from five seats to seven, 50,   70,    2030-04-01, 2030-04-16, 25.00,  35.00
        Shopify: upgrade halfway,         5,     15,    2030-04-01, 2030-04-16, 2.50,   7.50
        Shopify: downgrade halfway,       20,    10,    2030-04-01, 2030-04-16, 10.00,  5.00
        """)
    void aChangeOfPlanCreditsAndChargesTheRestOfItsPeriod(
            String source,
            String before,
            String after,
            String anchor,
            String change,
            BigDecimal credit,
            BigDecimal charge) {
        assertThat(List.of(rest(before, anchor, change), rest(after, anchor, change)))
                .as(source)
                .containsExactly(credit, charge);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        Lago: the new plan's part of January,   200,   2030-01-01, 2030-01-15, 109.68
        Lago: a first calendar month,           50,    2030-08-01, 2030-08-10, 35.48
        Lago: a calendar month after a trial,   50,    2030-04-01, 2030-04-06, 41.67
        Kill Bill: up to the 25th,              24.95, 2021-09-25, 2021-09-16, 7.24
        Kill Bill: up to the 17th,              24.95, 2021-09-17, 2021-09-25, 18.30
        Kill Bill: eight days of 31,            24.95, 2021-09-25, 2021-09-17, 6.44
        Kill Bill: 25 days of 30,               24.95, 2021-09-25, 2021-09-30, 20.79
        Kill Bill: an add-on,                   17.95, 2021-09-20, 2021-09-30, 11.97
        Kill Bill: a cancellation on day one,   15,    2021-09-29, 2021-09-29, 15.00
        Kill Bill: the charge of a downgrade,   9.95,  2012-05-01, 2012-05-02, 9.63
        Recurly: the credit for ten days,       100,   2030-04-01, 2030-04-21, 33.33
        Zuora: a cancellation in a leap year,   25,    2020-02-11, 2020-03-01, 8.62
        """)
    void aPartOfAPeriodHasThePublishedPrice(
            String source, String price, String anchor, String from, BigDecimal published) {
        assertThat(rest(price, anchor, from)).as(source).isEqualTo(published);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        Stripe: the 31st,                 MONTH, false, 2030-01-31, 2030-02-28 2030-03-31 2030-04-30
        Stripe: the 31st in a leap year,  MONTH, false, 2028-01-31, 2028-02-29 2028-03-31
        Recurly: the 29th,                MONTH, false, 2030-01-29, 2030-02-28 2030-03-29
        Recurly: the 30th,                MONTH, false, 2030-01-30, 2030-02-28 2030-03-30
        Chargebee: a year,                YEAR,  false, 2015-10-01, 2016-10-01
        Chargebee: after a trial,         MONTH, false, 2015-10-16, 2015-11-16
        Kill Bill: after a trial,         MONTH, false, 2021-09-20, 2021-10-20 2021-11-20 2021-12-20 2022-01-20 2022-02-20
        Lago: by the calendar,            MONTH, true,  2030-07-14, 2030-08-01 2030-09-01
        Lago: by the anniversary,         MONTH, false, 2030-08-10, 2030-09-10
        """)
    void theBillingDatesAreThePublishedOnes(
            String source, Interval interval, boolean isByCalendar, String start, String published) {
        var dates = new BillingDates(interval, isByCalendar, at(start), ZoneOffset.UTC);
        var expected = Stream.of(published.split(" ", -1)).map(Club::at).toList();
        assertThat(Stream.iterate(at(start), date -> dates.cycleAt(date).until())
                        .skip(1)
                        .limit(expected.size()))
                .as(source)
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
        Stripe calls 15 May half of its month; Kontor counts 17 days of 31,       100, 2030-05-01, 2030-05-15, 50.00, 54.84
        Lago divides 22 days of July by 30; Kontor by 31,                         10,  2030-07-01, 2030-07-10, 7.33,  7.10
        Chargebee leaves the day of a change to the old seats; Kontor to the new, 60,  2013-04-01, 2013-04-10, 40.00, 42.00
        Recurly rounds the share to 33 percent; Kontor rounds only the amount,    60,  2030-04-01, 2030-04-21, 19.80, 20.00
        """)
    void anotherPolicyGivesAnotherAmount(
            String difference, String price, String anchor, String from, BigDecimal published, BigDecimal own) {
        assertThat(rest(price, anchor, from))
                .as(difference + ", not " + published)
                .isEqualTo(own);
    }

    @Test
    @Simulator
    void thePartsOfAnyPeriodAddUpToItsPriceAndThePeriodsHaveNoGap() {
        var zones = ZoneId.getAvailableZoneIds().stream().sorted().toList();
        Seeds.first(2_000).forEach(seed -> {
            var random = new SplittableRandom(seed);
            var anchor =
                    at("2020-01-01").plusSeconds(random.nextLong(days(4_000).toSeconds()));
            var dates = new BillingDates(
                    Interval.values()[random.nextInt(2)],
                    random.nextBoolean(),
                    anchor,
                    ZoneId.of(zones.get(random.nextInt(zones.size()))));
            var time = anchor.plusSeconds(random.nextLong(days(4_000).toSeconds()));
            var cycle = dates.cycleAt(time);
            var price = new Money(BigDecimal.valueOf(random.nextLong(1_000_000), 2), Currency.getInstance("EUR"));
            assertThat(time).isAfterOrEqualTo(cycle.from()).isBefore(cycle.until());
            assertThat(dates.cycleAt(cycle.until()).from()).isEqualTo(cycle.until());
            assertThat(cycle.share(price, cycle.from(), time).add(cycle.share(price, time, cycle.until())))
                    .isEqualTo(price.amount());
        });
    }
}
