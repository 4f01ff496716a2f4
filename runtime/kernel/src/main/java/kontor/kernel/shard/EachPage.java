package kontor.kernel.shard;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.Names;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One page of an {@code each}: everything that a shard needs to run the body for some rows. It is the data of a message
 * of type {@link #TYPE}; the receiver replays the parent's recorded prefix to reach the body.
 *
 * @param parent the run that has the {@code each}
 * @param shard that run's shard
 * @param step the index of the {@code each} in it
 * @param page the page's number
 * @param rule the parent's rule
 * @param message the parent's message; without a prefix the outermost parent's, for its trace, and without data
 * @param prefix the parent's recorded steps up to the {@code each}; null if the page only names its parent
 * @param startedAt when the parent began: its {@code now()}
 * @param within the page that the parent itself is a row of, null if there is none
 * @param row the parent's row in that page
 * @param ids the rows
 * @param code the code that the parent follows; null in a page of a version without releases
 * @param branch whether its only row is a branch of an {@code all} or {@code first}; the id is then the item's place
 * @param joint whether its runs are compensated together with their parent
 * @param parentBytes the size of the messages and steps that its runs have to read; zero if it carries them, or if that is unknown
 */
public record EachPage(
        String parent,
        int shard,
        int step,
        int page,
        String rule,
        Message message,
        @Nullable List<StepRecord> prefix,
        Instant startedAt,
        @Nullable EachPage within,
        @Nullable String row,
        List<String> ids,
        RunHost.@Nullable Choice code,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean branch,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean joint,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) long parentBytes) {
    /** The type of the message that carries a page. */
    public static final String TYPE = Names.PAGE;

    /** Creates a page without the size of its parent. */
    public EachPage(
            String parent,
            int shard,
            int step,
            int page,
            String rule,
            Message message,
            @Nullable List<StepRecord> prefix,
            Instant startedAt,
            @Nullable EachPage within,
            @Nullable String row,
            List<String> ids,
            RunHost.@Nullable Choice code,
            boolean branch,
            boolean joint) {
        this(parent, shard, step, page, rule, message, prefix, startedAt, within, row, ids, code, branch, joint, 0);
    }

    /** Creates a page whose completed runs are kept. */
    public EachPage(
            String parent,
            int shard,
            int step,
            int page,
            String rule,
            Message message,
            @Nullable List<StepRecord> prefix,
            Instant startedAt,
            @Nullable EachPage within,
            @Nullable String row,
            List<String> ids,
            RunHost.@Nullable Choice code,
            boolean branch) {
        this(parent, shard, step, page, rule, message, prefix, startedAt, within, row, ids, code, branch, false);
    }

    /** Creates a page of an {@code each}. */
    public EachPage(
            String parent,
            int shard,
            int step,
            int page,
            String rule,
            Message message,
            @Nullable List<StepRecord> prefix,
            Instant startedAt,
            @Nullable EachPage within,
            @Nullable String row,
            List<String> ids,
            RunHost.@Nullable Choice code) {
        this(parent, shard, step, page, rule, message, prefix, startedAt, within, row, ids, code, false);
    }

    /** Creates a page whose rows run with the newest code. */
    public EachPage(
            String parent,
            int shard,
            int step,
            int page,
            String rule,
            Message message,
            @Nullable List<StepRecord> prefix,
            Instant startedAt,
            @Nullable EachPage within,
            @Nullable String row,
            List<String> ids) {
        this(parent, shard, step, page, rule, message, prefix, startedAt, within, row, ids, null);
    }

    /** Returns a page that only names its parent, and carries neither the parent's data nor its steps. */
    @ApiStatus.Internal
    public static EachPage naming(ActiveRun parent, int step, int page, List<String> ids) {
        var run = parent.run();
        var began = parent.message().source().equals(Message.SCHEDULES)
                ? parent.message().time()
                : run.startedAt();
        var message = root(parent.message()).withoutData();
        var code = new RunHost.Choice(run.release().inherited(), run.fingerprint());
        boolean joint = JointUndo.registration(parent.steps(), step) != null;
        return new EachPage(
                run.id(),
                run.shard(),
                step,
                page,
                run.rule(),
                message,
                null,
                began,
                null,
                run.row(),
                ids,
                code,
                false,
                joint,
                Sizes.of(parent.message().data())
                        + parentBytesOf(parent.message())
                        + parent.steps().stream().mapToLong(WriteSizes::step).sum());
    }

    /** Returns the page of the same step that starts the branch of an item. */
    @ApiStatus.Internal
    public EachPage ofBranch(int item) {
        var only = List.of(Integer.toString(item));
        return new EachPage(
                parent,
                shard,
                step,
                item,
                rule,
                message,
                prefix,
                startedAt,
                within,
                row,
                only,
                code,
                true,
                joint,
                parentBytes);
    }

    /** Returns the {@link #parentBytes} of the page that a message carries, or else zero. */
    @ApiStatus.Internal
    public static long parentBytesOf(Message message) {
        return message.type().equals(TYPE) ? message.data().path("parentBytes").asLong() : 0;
    }

    /** Whether a message starts a branch. */
    public static boolean isBranch(Message message) {
        return message.type().equals(TYPE) && message.data().path("branch").asBoolean();
    }

    /** Whether a message starts runs that are compensated together with their parent. */
    @ApiStatus.Internal
    public static boolean isJoint(Message message) {
        return message.type().equals(TYPE) && message.data().path("joint").asBoolean();
    }

    /** Returns the message itself or, for a page of an {@code each}, the outermost parent's message. */
    public static Message root(Message message) {
        if (!message.type().equals(TYPE)) {
            return message;
        }
        JsonNode page = message.data();
        while (page.path("within").isObject()) {
            page = page.get("within");
        }
        return Wire.of(page.get("message"), Message.class);
    }

    /** Returns the run that has started the run of a row or a branch. */
    public static String parentOf(RunRecord child) {
        return parentOfPage(child.message());
    }

    /** Returns the run that has sent the page with this id. */
    @ApiStatus.Internal
    public static String parentOfPage(String id) {
        return id.split("\\.", 2)[0];
    }

    /** The id of the message that carries a page. */
    public static String id(String parent, int step, int page) {
        return parent + "." + step + "." + page;
    }

    /** The id of a row's run. */
    @ApiStatus.Internal
    public static String run(Message message, String rule, String row) {
        return Ids.run(message.source(), message.id(), rule, row, message.accepted());
    }

    /** Returns a copy without the data and steps of its parent. */
    @ApiStatus.Internal
    public EachPage withoutParent() {
        return new EachPage(
                parent,
                shard,
                step,
                page,
                rule,
                message.withoutData(),
                null,
                startedAt,
                null,
                null,
                ids,
                null,
                branch,
                joint);
    }

    /** Returns the page that a message carries; null for any other message. */
    public static @Nullable EachPage in(Message message) {
        return message.type().equals(TYPE) ? Wire.of(message.data(), EachPage.class) : null;
    }

    /**
     * Returns a copy that carries its parent's message and steps.
     *
     * @param above the page that the parent is a row of, with its own parent; null when there is none
     */
    public EachPage carrying(ActiveRun run, @Nullable EachPage above) {
        var steps = new ArrayList<>(above == null || above.prefix() == null ? List.of() : above.prefix());
        run.steps().stream().filter(one -> one.index() <= step).forEach(steps::add);
        return new EachPage(
                parent, shard, step, page, rule, run.message(), steps, startedAt, above, row, ids, code, branch, joint);
    }
}
