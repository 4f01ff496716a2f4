package kontor.node.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kontor.node.access.Caller;
import kontor.node.access.Caller.Answer;
import kontor.node.policy.Ticketing;

/** The values of the placeholders in one execution of a probe. Each is made at its first use, before the counting begins. */
final class Fixtures {
    static final Pattern PLACEHOLDER = Pattern.compile("\\{(=?[\\w.]+)}");

    private final Site site;
    private final Map<String, String> values = new HashMap<>();

    Fixtures(Site site, String hot) {
        this.site = site;
        values.put("hot", hot);
        values.put("new", Ticketing.fresh("new"));
    }

    String fill(String text) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found.group(1))));
    }

    String value(String name) {
        var value = name.startsWith("=") ? name.substring(1) : values.get(name);
        if (value == null) {
            value = make(name);
            assertThat(value).as(name).isNotEmpty();
            values.put(name, value);
        }
        return value;
    }

    private String make(String name) {
        var id = value("new");
        return switch (name) {
            case "now" -> Instant.now().toString();
            case "partner" -> site.partner();
            case "recent" ->
                Long.toString(get("/db/Ware/{hot}").json().path("version").asLong() - 1);
            case "middle" ->
                get("/db/Sale?sort=-amount&limit="
                                + get("/db/Sale/count").json().path("count").asInt() / 2)
                        .at("/cursor");
            case "release" -> get("/runs?limit=1").at("/items/0/release");
            case "sale" ->
                post("/db/Sale", "{'id':'{new}','code':'{new}','amount':1}").at("/id");
            case "person" ->
                post("/db/Person", "{'id':'{new}','email':'{new}@example.com'}").at("/id");
            case "sleeper" -> site.run("sleep", id, "sleeping");
            case "failed" -> site.run("fail", id, "failed");
            case "job" ->
                post("/jobs?operation=retry&state=blocked&error=" + id, "").at("/id");
            case "waiter" -> get("/runs/" + site.run("expect", id, "waiting")).at("/subject");
            case "task" -> mailed("ask", id);
            case "reader" -> mailed("news", value("person"));
            case "signature" -> site.mailedLink(id).getLast();
            case "file" -> post("/files?name=a.json", "{}").at("/id");
            case "fileToken" -> lastSegment(post("/files/{file}/links", "").at("/url"));
            case "subscription" -> subscription("Job.shipped");
            case "spare" -> subscription("Job.rare");
            case "delivery" -> rejectedDelivery();
            case "key" -> post("/keys", "{'name':'{new}','roles':['reader']}").at("/name");
            case "CLERK" ->
                post("/keys", "{'name':'{new}','roles':['clerk'],'claims':{'org':'large'}}")
                        .at("/key");
            case "SESSION" -> post("/auth/finish", "{login}").at("/key");
            case "login" -> login();
            default -> ofPayments(name);
        };
    }

    private String ofPayments(String name) {
        return switch (name) {
            case "invoice" ->
                ask("Invoice.create", "{'account':'{new}','amount':9}").at("/result/id");
            case "order" -> {
                ask("Payment.process", "{'order':'{new}','customer':'{new}','amount':9}");
                yield value("new");
            }
            case "payment" -> ofOrder("Payment");
            case "refund" -> {
                ask("Refund.process", "{'order':'{order}','amount':1}");
                yield ofOrder("Refund");
            }
            case "checkout" ->
                ask("CheckoutLink.request", "{'id':'{new}','purpose':'order','customer':'{new}','amount':9}")
                        .at("/result/id");
            case "payToken" -> lastSegment(get("/db/CheckoutLink/{checkout}").at("/state/url"));
            default -> throw new AssertionError("there is no fixture " + name);
        };
    }

    private String ofOrder(String noun) {
        return get("/db/" + noun + Ticketing.where(fill("{'order':'{order}'}")))
                .json()
                .at("/items/0/state")
                .toString();
    }

    // It is reused, because on a shared store each change waits seconds for the other nodes.
    private String subscription(String type) {
        return get("/subscriptions")
                .json()
                .path("items")
                .valueStream()
                .filter(one -> one.at("/events/0").asText().equals(type))
                .findFirst()
                .orElseGet(() -> post("/subscriptions", "{'url':'{partner}','events':['" + type + "'],'queues':1}")
                        .json())
                .path("id")
                .asText();
    }

    private String mailed(String verb, String person) {
        post("/verbs/Job." + verb, "{'id':'" + person + "'}");
        return site.mailedLink(person).getFirst();
    }

    private String rejectedDelivery() {
        var deliveries =
                "/db/WebhookDelivery" + Ticketing.where(fill("{'subscription':'{subscription}','state':'retrying'}"));
        post("/verbs/Job.shipped", "{'id':'{new}'}");
        Caller.await(() -> !get(deliveries).each("id").isEmpty());
        return get(deliveries).at("/items/0/id");
    }

    private String login() {
        var start = post("/auth/start", "{'redirect':'http://localhost/'}");
        var code = site.provider.login("ada", URI.create(start.at("/url")).getRawQuery());
        return "{'code':'%s','verifier':'%s','redirect':'http://localhost/'}".formatted(code, start.at("/verifier"));
    }

    private static String lastSegment(String url) {
        return url.substring(url.lastIndexOf('/') + 1);
    }

    private Answer get(String path) {
        return Site.succeeded(site.root().get(fill(path)));
    }

    private Answer post(String path, String body) {
        return site.post(fill(path), fill(body));
    }

    private Answer ask(String verb, String data) {
        return site.ask(verb, fill(data));
    }
}
