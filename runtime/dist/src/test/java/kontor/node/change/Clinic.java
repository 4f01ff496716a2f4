package kontor.node.change;

import java.util.EnumSet;

/** A dental clinic, and the ten edits of its year. */
final class Clinic {
    private static final Sources FIRST = Sources.of("clinic", "Clinic")
            .type("clinic.Chart", """
            @Noun public record Chart(String id, @Indexed String zone, @Nullable String fax, Address address, int visits) {
                public record Address(String city) {}
                @Verb public record Walk(String id, String chart, String zone) {}
            }""")
            .type("clinic.Visit", """
            @Noun public interface Visit {
                @Verb record Booked(String id) {}
                @Verb record Missed(String id) {}
                @Verb record Cancelled(String id) {}
            }""")
            .type("clinic.Bill", """
            @Noun public record Bill(String id, @Indexed Status status) {
                public enum Status { OPEN, PAID }
                @Verb public record Issued(String id) {}
            }""")
            .type("clinic.Clinic", """
            public final class Clinic implements Business {
                final Rule remind = on($.Visit.booked, visit -> {
                    mail(visit.id(), "Booked for " + db.get($.Chart, visit.id()).zone());
                    if (sleep(days(180), unless($.Visit.cancelled, about(visit.id())))) {
                        var chart = db.update($.Chart, visit.id(), $.Chart.visits.plus(1));
                        mail(visit.id(), "Tomorrow in " + chart.address().city() + ", " + chart.zone()); // after
                    }
                });
                final Rule dun = on($.Bill.issued, bill -> {
                    db.create($.Bill, new Bill(bill.id(), Bill.Status.OPEN));
                    for (var tone : List.of("Friendly", "Firm", "Stern")) {
                        mail(bill.id(), tone);
                        if (next($.Bill.status.becomes(Bill.Status.PAID), $.Bill.id.is(bill.id()), days(14)).isPresent()) {
                            mail(bill.id(), "Thanks");
                            return;
                        }
                    }
                });
                final Rule noShow = on($.Visit.missed, visit -> { // before
                    mail(visit.id(), "We missed you");
                    sleep(days(90));
                    mail(visit.id(), "Come back to " + db.get($.Chart, visit.id()).id());
                });
                final Rule walkIn = on($.Chart.walk, walk -> {
                    db.create($.Chart, new Chart(walk.id(), walk.zone(), /* fax */ null, new Chart.Address("Ulm"), 0));
                    db.update($.Chart, walk.id(), $.Chart.visits.plus(1));
                });

                static void mail(String id, String subject) {
                    send($.Email.send, Mail.text(id + "@example.com", subject, "Your clinic"));
                }
            }""");

    /** The edits in their order, each with the rule whose sleeping runs it leaves behind. */
    enum Edit {
        NONE(""),
        MAIL_REWORDED("remind"),
        STEP_AFTER_THE_SLEEP(""),
        STEP_BEFORE_THE_SLEEP("noShow"),
        LOOP_TURNED_ROUND("dun"),
        RULE_RENAMED(""),
        FIELD_RENAMED(""),
        FIELD_ADDED(""),
        FIELD_DROPPED(""),
        RECORD_MOVED(""),
        VERB_AND_CONSTANT_RENAMED("");

        final String leaves;

        Edit(String leaves) {
            this.leaves = leaves;
        }

        boolean has(Edit other) {
            return compareTo(other) >= 0;
        }
    }

    private Clinic() {}

    /** The sources with all edits up to one. */
    static Sources after(Edit last) {
        var sources = FIRST;
        for (var edit : EnumSet.range(Edit.NONE, last)) {
            sources = edited(sources, edit);
        }
        return sources;
    }

    private static Sources edited(Sources code, Edit edit) {
        return switch (edit) {
            case NONE -> code;
            case MAIL_REWORDED -> code.edit("Booked for", "Confirmed for");
            case STEP_AFTER_THE_SLEEP -> code.edit("// after", "mail(visit.id(), \"Bring your card\");");
            case STEP_BEFORE_THE_SLEEP -> code.edit("// before", "mail(visit.id(), \"Fee\");");
            case LOOP_TURNED_ROUND -> code.edit("\"Stern\")", "\"Stern\").reversed()");
            case RULE_RENAMED -> code.edit("final Rule noShow", "@Was(\"noShow\") final Rule absent");
            case FIELD_RENAMED ->
                code.edit("String zone", "@Was(\"zone\") String timeZone").edit(".zone()", ".timeZone()");
            case FIELD_ADDED ->
                code.edit("int visits", "int visits, @Indexed @Default(\"de\") String language")
                        .edit(", 0)", ", 0, \"de\")");
            case FIELD_DROPPED ->
                code.edit("@Nullable String fax, ", "")
                        .edit("/* fax */ null, ", "")
                        .edit(" to \" + db.get($.Chart, visit.id()).id()", "\"");
            case RECORD_MOVED ->
                code.edit("public record Address(String city) {}", "")
                        .edit("Address address", "clinic.post.Address address")
                        .edit("Chart.Address", "clinic.post.Address")
                        .type("clinic.post.Address", "public record Address(String city) {}");
            case VERB_AND_CONSTANT_RENAMED ->
                code.edit("record Cancelled", "@Was(\"cancelled\") record CalledOff")
                        .edit("Visit.cancelled", "Visit.calledOff")
                        .edit("OPEN, PAID", "OPEN, @Was(\"PAID\") SETTLED")
                        .edit("Status.PAID", "Status.SETTLED");
        };
    }
}
