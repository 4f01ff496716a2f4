package kontor.ingress.routes.operations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.Names;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.purge.MatchingRows;
import kontor.kernel.purge.PurgeHost;
import kontor.kernel.purge.RetentionPeriods;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /retention}: how long the entities of a noun and the runs of a rule are kept. */
record RetentionRoutes(ApiContext context, JobsRoutes jobs) {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionRoutes.class);
    private static final Pattern PERIOD = Pattern.compile("(?:pt?)?([1-9]\\d{0,5}) ?(h|hours?|d|days?|y|years?)");
    private static final String DEFAULT = "default";
    private static final Duration LONGEST = Duration.ofDays(100 * 366);

    @Schema(name = "RetentionPeriod")
    record Period(
            String name,
            @Schema("Such as 90d or 12h, or default") String keep,
            @Nullable String by,
            Instant at,

            @Schema("Why the period has no effect") @Omitted @Nullable
            String warning) {}

    @Schema(name = "RetentionPeriods")
    record Periods(List<Period> items, @Nullable String cursor) {}

    List<Route> routes() {
        var set = new Route.Doc(
                "Sets the retention period of a noun or rule",
                List.of("retention:keep", "retention:confirm"),
                null,
                200,
                Period.class);
        return List.of(
                Route.get("/retention", "The retention periods of nouns and rules", Periods.class, _ -> list()),
                Route.get(
                        "/retention/{name}",
                        "What a retention period would delete now, at most",
                        DeletionPreview.class,
                        call -> Reply.json(200, preview(call)),
                        "retention:keep",
                        "cursor"),
                Route.of("POST", "/retention/{name}", set, this::set));
    }

    private PurgeHost host() {
        return jobs.worker().purges();
    }

    private Reply list() {
        var items = host().periods().byName().entrySet().stream().map(one -> view(one.getKey(), one.getValue()));
        return Reply.json(200, new Periods(items.toList(), null));
    }

    private Period view(String firstName, RetentionPeriods.Setting setting) {
        var keep = setting.keep();
        var text = keep == null ? DEFAULT : keep.toHoursPart() == 0 ? keep.toDays() + "d" : keep.toHours() + "h";
        var name = currentName(firstName);
        return new Period(
                name,
                text,
                setting.by(),
                setting.at(),
                keep != null && isRemovedNoun(name) ? PurgeRoutes.removal(name) : null);
    }

    private boolean isRemovedNoun(String name) {
        return !name.contains(".") && context.model().noun(name) == null;
    }

    private String currentName(String name) {
        if (context.model().noun(name) instanceof NounModel noun) {
            return noun.name();
        }
        return context.model().rule(name) instanceof RuleModel rule ? rule.name() : name;
    }

    private String firstName(Call call) {
        var name = call.variable("name");
        if (host().periods().byName().containsKey(name) && (!isRemovedNoun(name) || keep(call) == null)) {
            return name;
        }
        if (!name.contains(".")) {
            return new PurgeRoutes(context, jobs).noun(name).firstName();
        }
        if (name.equals(Names.FORWARD_RULE)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "the runs of " + name
                            + " keep the events that subscriptions still have to get; choose another rule");
        }
        return context.model()
                .firstNameOf(RulePauseRoutes.requireRule(context.model(), name).name());
    }

    private static @Nullable Duration keep(Call call) {
        var given = Objects.requireNonNullElse(call.query().text("keep"), "");
        var text = given.strip().toLowerCase(Locale.ROOT);
        if (text.equals(DEFAULT)) {
            return null;
        }
        var form = PERIOD.matcher(text);
        if (form.matches()) {
            long number = Long.parseLong(form.group(1));
            var keep = switch (form.group(2).charAt(0)) {
                case 'h' -> Duration.ofHours(number);
                case 'd' -> Duration.ofDays(number);
                // With as many leap days as these years can have.
                default -> Duration.ofDays(365 * number + Math.ceilDiv(number, 4));
            };
            if (keep.compareTo(LONGEST) <= 0) {
                return keep;
            }
        }
        throw new KontorException(
                Code.INVALID_PARAMETER,
                "the period is '" + given
                        + "'; expected hours, days or up to 100 years, such as 12h, 90d or 10y, or 'default'");
    }

    private DeletionPreview preview(Call call) {
        var name = currentName(firstName(call));
        var keep = keep(call);
        var cutoff = host().now().minus(keep == null ? host().usualPeriod() : keep);
        if (name.contains(".")) {
            return DeletionPreview.of(
                    context.store(),
                    SelectionParameters.ofRule(name, context.model()),
                    cutoff,
                    call.query().text("cursor"));
        }
        return keep == null
                ? new DeletionPreview(0, List.of(), List.of(), null, null, null, null)
                : new PurgeRoutes(context, jobs)
                        .preview(call, MatchingRows.olderThan(context.store(), context.noun(name), cutoff));
    }

    private Reply set(Call call) {
        var name = firstName(call);
        var setting = new RetentionPeriods.Setting(
                keep(call), call.by(), context.clock().instant());
        if (!call.query().isTrue("confirm")) {
            var effect = preview(call);
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "this period would now delete " + effect.count() + (effect.cursor() == null ? "" : " or more")
                            + (name.contains(".") ? " runs, the messages of their types that are as old" : " entities")
                            + ", and others as they age; repeat the request with confirm=true");
        }
        context.gateway().requireUpgraded();
        host().changePeriods(periods -> periods.with(name, setting));
        var view = view(name, setting);
        LOG.info("{} has set the retention of {} to {}", JobsRoutes.caller(call), view.name(), view.keep());
        return Reply.json(200, view);
    }
}
