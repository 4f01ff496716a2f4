package kontor.node.growth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.entity.HistoryCheckpoint;

/** Grows a store from one size to another. A size is the number of sales, and of each hot product's versions. */
record Filling(Site site, int from, int to) {
    /** Of everything else there is one for so many sales. */
    static final int SHARE = 4;

    private static final int BATCH = 200;

    private static final Map<String, String> ROWS = Map.of(
            "Person", "{'id':'p#','email':'p#@example.com'}",
            "Essay", "{'id':'a#','text':'tea number #','sale':'s#'}",
            "Invoice", "{'id':'i#','account':'c#','amount':9,'items':[],'status':'open'}",
            "Payment", "{'id':'p#','account':'c#','order':'o#','amount':9,'status':'succeeded'}",
            "Task", "{'id':'t#','kind':'sale','title':'Sell?','state':'open'}",
            "Delivery", "{'id':'d#','channel':'email','to':'c#','body':'Hello','state':'sent','attempts':1}",
            "ApiKey", "{'id':'k#','account':'c#','hash':'#'}");

    void fill(List<String> hotProducts) {
        // At both sizes, the newest version is about equally far from a checkpoint.
        int versions =
                from == 0 ? to : Math.ceilDiv(to - from, HistoryCheckpoint.INTERVAL) * HistoryCheckpoint.INTERVAL;
        hotProducts.forEach(id -> site.post("/verbs/Ware.sell", "{'id':'%s','times':%d}".formatted(id, versions)));
        importRows("Sale", IntStream.range(from, to).mapToObj(Filling::sale));
        ROWS.forEach((noun, row) -> importRows(noun, numbered(row)));
        for (var verb : List.of("paid", "sleep", "expect", "fail")) {
            var event = "{'specversion':'1.0','source':'fill','id':'%1$s#','type':'Job.%1$s','data':{'id':'%1$s#'}}"
                    .formatted(verb);
            batches(numbered(event))
                    .forEach(
                            batch -> site.post("/events", batch, "Content-Type", "application/cloudevents-batch+json"));
        }
        // The rows of an import have the same time, which the newest page should not depend on.
        IntStream.range(0, 10).forEach(_ -> site.post("/db/Sale", "{'amount':0}"));
        site.awaitIdle();
    }

    private static String sale(int number) {
        return "{'id':'s%1$d','code':'s%1$d','amount':%1$d,'status':'paid','customer':'%2$s','tenant':'%3$s'}"
                .formatted(number, number < 10 ? "ada" : "c" + number, number < 10 ? "small" : "large");
    }

    private Stream<String> numbered(String template) {
        return IntStream.range(from / SHARE, to / SHARE)
                .mapToObj(number -> template.replace("#", Integer.toString(number)));
    }

    private void importRows(String noun, Stream<String> rows) {
        batches(rows).forEach(batch -> {
            var answer = site.post("/import/" + noun + "/no-rules", "{'rows':" + batch + "}");
            assertThat(answer.each("outcome")).as(answer::text).containsOnly("created");
        });
    }

    private static Stream<String> batches(Stream<String> items) {
        return items.gather(Gatherers.windowFixed(BATCH)).map(batch -> "[" + String.join(",", batch) + "]");
    }
}
