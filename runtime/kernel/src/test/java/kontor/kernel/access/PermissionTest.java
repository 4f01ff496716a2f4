package kontor.kernel.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import kontor.sdk.KontorException;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class PermissionTest {
    @Test
    void aPermissionIsReadAsPeopleTypeIt() {
        assertThat(List.of("read", " READ : * ", "write: Customer.*", "operate:business: Acme Analytics", "read:node"))
                .map(text -> Permission.parse(text).toString())
                .containsExactly("read", "read", "write:Customer.*", "operate:business:Acme Analytics", "read:node");
    }

    @Test
    void aPermissionThatCouldAllowNothingIsRefused() {
        for (var text : List.of(
                "", "see:Account", "read:", "read:Acc*", "write:node", "operate:Account", "administer:Task.complete")) {
            assertThatThrownBy(() -> Permission.parse(text)).as(text).hasFieldOrPropertyWithValue("code", "KON-1651");
        }
    }

    @SeededTest(1)
    void anyTextIsRefusedOrSurvivesBeingStored(long seed) {
        var chance = new Random(seed);
        var pieces = List.of(":", "*", ".", ".*", " ", "business:", "business", "node", "Account", "ü", "\n", "read");
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder(Permission.Operation.values()[chance.nextInt(4)].word() + ":");
            chance.ints(chance.nextInt(5), 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
            Permission permission;
            try {
                permission = Permission.parse(text.toString());
            } catch (KontorException e) {
                assertThat(e.code()).as("seed %d: %s", seed, text).isEqualTo("KON-1651");
                continue;
            }
            assertThat(Permission.parse(permission.toString()))
                    .as("seed %d: %s", seed, text)
                    .isEqualTo(permission);
        }
    }

    @Test
    void aMisspeltRoleIsAnsweredWithTheNearest() {
        assertThatThrownBy(() -> Roles.USUAL.require("raeder")).hasMessageContaining("did you mean reader");
    }

    @Test
    void aBuiltInRoleCannotBeRedefined() {
        for (var name : List.of("reader", "Admin", "write")) {
            assertThatThrownBy(() -> new Roles(List.of(Role.of(name, Permission.ADMINISTER))))
                    .hasMessageContaining("is built in");
        }
    }

    @Test
    void aPersonGetsRolesByClaimGroupAndAddress() {
        var read = List.of(Permission.parse("read"));
        var roles = new Roles(List.of(
                new Role("clerk", read, List.of("support"), List.of()),
                new Role("owner", read, List.of(), List.of("kim@example.com"))));
        assertThat(roles.ofPerson("Kim@Example.com", List.of("offline_access", "monitor"), List.of("support", "admin")))
                .containsExactly("monitor", "clerk", "owner");
        assertThat(roles.ofPerson("\u212Aim@example.com", List.of(), List.of())).isEmpty();
    }
}
