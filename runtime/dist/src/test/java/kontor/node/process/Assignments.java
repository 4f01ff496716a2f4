package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kontor.node.access.Caller;

/** Tasks that each node creates at each stage of an upgrade. Releases differ in how they index and encrypt a task's assignee. */
final class Assignments {
    private int count;

    void assign(List<Caller> nodes) {
        for (var node : nodes) {
            var task = "{'id':'task-%d','kind':'review','title':'Check','assignee':'%s','state':'open'}"
                    .formatted(count, assignee(count));
            var answer = node.post("/db/Task", task);
            assertThat(answer.status()).as(answer.text()).isEqualTo(201);
            count++;
        }
    }

    /** Checks that each node shows every task with its assignee, and finds it by that assignee. */
    void verify(List<Caller> nodes) {
        for (int task = 0; task < count; task++) {
            var where = URLEncoder.encode("{\"assignee\":\"%s\"}".formatted(assignee(task)), StandardCharsets.UTF_8);
            for (var node : nodes) {
                assertThat(node.get("/db/Task/task-" + task).at("/state/assignee"))
                        .isEqualTo(assignee(task));
                var found = node.get("/db/Task?where=" + where);
                assertThat(found.each("id")).as(found.text()).containsExactly("task-" + task);
            }
        }
    }

    private static String assignee(int task) {
        return "clerk-" + task + "@example.com";
    }
}
