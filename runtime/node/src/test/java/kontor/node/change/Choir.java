package kontor.node.change;

/** A small business for single edits. Its rule mails, sleeps, and then does what a test puts there. */
public final class Choir {
    private Choir() {}

    public static Sources then(String afterTheSleep) {
        return Sources.of("choir", "Choir").type("choir.Singer", """
                @Noun public record Singer(String id, @Unique String nick, @Indexed Voice voice, int fee) {
                    public enum Voice { BASS, GUEST }
                    @Verb public record Joined(String id) {}
                    @Verb public record Answered(@Subject String who) {} // verbs
                }""").type("choir.Choir", """
                public final class Choir implements Business {
                    final Rule greet = on($.Singer.joined, singer -> {
                        mail("Hello");
                        sleep(days(7));
                        %s
                    }); // rules

                    static void mail(String subject) {
                        send($.Email.send, Mail.text("choir@example.com", subject, "La"));
                    }
                }""".formatted(afterTheSleep));
    }

    /** A singer joins; returns the run once it sleeps. */
    public static String join(Operator operator, String id) {
        operator.write("POST", "/db/Singer", "{'id':'%s','nick':'%<s','voice':'guest','fee':3}".formatted(id));
        var run = operator.send("Singer.joined", "{'id':'" + id + "'}");
        operator.awaitState(run, "sleeping");
        return run;
    }
}
