package kontor.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.ingress.access.Principal;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Policy;
import kontor.kernel.access.Roles;
import kontor.kernel.builtin.BuiltIn;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.sdk.builtin.VocabularyIndex;
import org.junit.jupiter.api.Test;

class RequiredAccessTest {
    private static final Model MODEL =
            ModelBuilder.build(List.of(new VocabularyIndex()), List.of(BuiltIn.class), _ -> "");
    private static final Policy POLICY = new Policy(Roles.USUAL, MODEL, _ -> List.of());

    private final Route undeclared = Route.get("/db/{noun}/new", "", AnyObject.class, _ -> Reply.empty(204));

    private static Call callOf(String... roles) {
        var call = Calls.get("/db/Task/new");
        call.variables(Map.of("noun", "Task"));
        call.caller(new Principal("kim", Principal.Kind.KEY, List.of(roles), null), POLICY.rights(List.of(roles)));
        return call;
    }

    @Test
    void aRouteThatDeclaresNothingIsForAdministrators() {
        assertThatThrownBy(() -> undeclared.authorize(callOf("read", "write", "operate", "administer:Task")))
                .hasFieldOrPropertyWithValue("code", "KON-1650")
                .hasMessageContaining("it needs administer;");
        assertThatCode(() -> undeclared.authorize(callOf("admin"))).doesNotThrowAnyException();
    }

    @Test
    void aRouteCanBeForTheAdministratorsOfItsNoun() {
        var route = undeclared.needs(RequiredAccess.noun(Permission.Operation.ADMINISTER));
        assertThatCode(() -> route.authorize(callOf("administer:Task"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> route.authorize(callOf("administer:Invoice", "writer")))
                .hasMessageContaining("it needs administer:Task;");
    }

    @Test
    void noWildcardIncludesTheCredentialsOfAccounts() {
        var wide = POLICY.rights(List.of("write", "write:API.*", "administer:business:Kontor"));
        for (var target : List.of("write:ApiKey", "write:API.generateKey", "write:API.called")) {
            assertThat(wide.has(Permission.parse(target))).as(target).isFalse();
            assertThat(POLICY.rights(List.of(target)).has(Permission.parse(target)))
                    .as(target)
                    .isTrue();
        }
    }

    @Test
    void aPermissionFollowsARenamedNounAndItsVerbs() {
        var renamed = new Lineage(List.of(""), null, List.of(new Lineage(List.of("Chore", "Task"), null, List.of())));
        var model = MODEL.in(new Deployment("", 0, renamed, Map.of(), Set.of()));
        var rights =
                new Policy(Roles.USUAL, model, _ -> List.of()).rights(List.of("read:Chore", "write:Chore.complete"));
        assertThat(List.of("read:Task", "write:Task.complete")).allMatch(one -> rights.has(Permission.parse(one)));
    }

    @Test
    void theVerbsOfANounAreNotItsEntities() {
        var rights = POLICY.rights(List.of("write:Payment.*"));
        assertThat(rights.has(Permission.parse("write:Payment.charge"))).isTrue();
        assertThat(List.of("write:Payment", "read:Payment.charge", "write:Refund.process"))
                .noneMatch(other -> rights.has(Permission.parse(other)));
    }
}
