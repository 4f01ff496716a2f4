package kontor.kernel.personal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.run.StepRecord;
import kontor.sdk.Personal;
import kontor.sdk.Ref;
import kontor.sdk.Was;
import kontor.sdk.words.Event;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import org.junit.jupiter.api.Test;

final class PersonalDataTest {
    record Address(@Personal String street, String country) {}

    record Client(
            String id,
            @Personal @Was("fullName") String name,
            @Personal String city,
            List<Address> addresses) {}

    record Case(
            String id,
            Ref<Client> client,
            @Personal(of = "client") String notes) {}

    record Note(String id, String notes) {}

    record Call(String id, String client, @Personal String phone) {}

    record Referral(Client from, Client to) {}

    record Named(@Personal String id) {}

    record Loose(
            String id, String owner, @Personal(of = "owner") String text) {}

    private static final Model MODEL = model(
            List.of(new Noun<>("Client", Client.class), new Noun<>("Case", Case.class)),
            new Event<>("Case.note", Note.class),
            new Event<>("Desk.call", Call.class),
            new Event<>("Desk.referral", Referral.class));

    private static Model model(List<Noun<?>> nouns, Verb<?>... verbs) {
        record Words(List<Noun<?>> nouns, List<Verb<?>> verbs) implements Index {}
        return ModelBuilder.build(List.of(new Words(nouns, List.of(verbs))), List.of(), _ -> "");
    }

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private static String client(String id) {
        return Persons.of("Client", id);
    }

    /** The data of a message, with the name of its person in place of each personal value. */
    private static String owners(String type, String data) {
        var message = new Message(
                "m", Message.EVENTS, type, "s", Instant.EPOCH, Instant.EPOCH, json(data), "", null, 0, null);
        return MODEL.personal()
                .map(message, (person, _) -> Json.of(person))
                .toString()
                .replace(client("a"), "A")
                .replace(client("b"), "B")
                .replace('"', '\'');
    }

    @Test
    void aValueBelongsToItsRecordAtAnyDepthAndUnderAnyName() {
        assertThat(
                        owners(
                                "Desk.referral",
                                "{'from':{'id':'a','fullName':'x'},'to':{'id':'b','addresses':[{'street':'x','country':'DE'}]}}"))
                .isEqualTo(
                        "{'from':{'id':'a','fullName':'A'},'to':{'id':'b','addresses':[{'street':'B','country':'DE'}]}}");
    }

    @Test
    void aPayloadFindsItsPersonByAComponentOrThroughItsEntity() {
        assertThat(owners("Desk.call", "{'id':'1','client':'a','phone':'x'}")).endsWith("'phone':'A'}");
        assertThat(owners("Case.note", "{'id':'1','notes':'x'}")).endsWith("'notes':'Case/1'}");
        assertThat(owners("Case.created", "{'id':'1','client':'b','notes':'x'}"))
                .endsWith("'notes':'B'}");
    }

    @Test
    void aWriteOverHttpAndTheMessageThatItCausesAreCovered() {
        assertThat(
                        owners(
                                HttpWrite.TYPE,
                                "{'noun':'Client','id':'a','changes':[{'field':'addresses','kind':'APPEND','value':{'street':'x'}}]}"))
                .contains("'value':{'street':'A'}");
        assertThat(owners("Client.updated", "{'id':'a','name':'x'}")).isEqualTo("{'id':'a','name':'A'}");
    }

    @Test
    void annotationsThatCannotBeHonouredAreRefused() {
        assertThatThrownBy(() -> model(List.of(new Noun<>("Named", Named.class))))
                .asString()
                .contains("KON-1720", "Named.id");
        assertThatThrownBy(() -> model(List.of(new Noun<>("Loose", Loose.class))))
                .asString()
                .contains("KON-1721", "owner does not name an entity");
    }

    @Test
    void aCopyBelongsToThePersonsThatItShowsElseToAllThatTheRunHasSeen() {
        var seen = new RunPersons(MODEL.personal());
        var rows = json(
                "[{'id':'a','name':'Ada Lovelace','city':'Berlin'},{'id':'b','name':'Bob Babbage','city':'Berlin'}]");
        seen.see(
                new StepRecord(0, "list", "Client", "", Json.object(), new Outcome.Done(rows), Instant.EPOCH, null, 1));

        assertThat(seen.behind(Json.of("Dear ADA, welcome to Berlin"))).containsExactly(client("a"));
        assertThat(seen.behind(Json.of("1 of them is overdue"))).isEqualTo(Set.of(client("a"), client("b")));
        assertThat(seen.quotedIn(json("{'text':'Babbage, Bob'}"))).containsExactly(client("b"));
        assertThat(seen.quotedIn(json("{'text':'1 of them is overdue'}"))).isEmpty();
    }

    @Test
    void onlyNounsWithValuesOfTheirOwnArePersons() {
        assertThat(MODEL.personal().persons()).containsExactly("Client");
        assertThat(Objects.requireNonNull(MODEL.personal().ofNoun("Client")).covers("addresses.street"))
                .isTrue();
        assertThat(model(List.of(new Noun<>("Note", Note.class))).personal().isEmpty())
                .isTrue();
    }
}
