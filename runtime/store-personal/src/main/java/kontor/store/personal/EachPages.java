package kontor.store.personal;

import java.util.List;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import org.jspecify.annotations.Nullable;

/** Replaces the parts of an {@code each} that can hold personal values. The rest stays readable, because shards need it to count. */
final class EachPages {
    private EachPages() {}

    /** Returns the message of a page with its parent's message and steps replaced. */
    static Message with(Message carrier, EachPage page, Message message, @Nullable List<StepRecord> prefix) {
        var other = new EachPage(
                page.parent(),
                page.shard(),
                page.step(),
                page.page(),
                page.rule(),
                message,
                prefix,
                page.startedAt(),
                page.within(),
                page.row(),
                page.ids(),
                page.code(),
                page.branch(),
                page.joint(),
                page.parentBytes());
        // The carrier has members that are not the page's: the keys of flow control.
        return carrier.as(carrier.type(), RunKeys.inherit(carrier.data(), Wire.tree(other)));
    }
}
