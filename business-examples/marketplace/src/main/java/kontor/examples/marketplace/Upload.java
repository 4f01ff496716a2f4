package kontor.examples.marketplace;

import static kontor.examples.vocabulary.Content.Status.UPLOADED;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.refuse;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.where;

import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Content;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.Task.Complete;
import org.jspecify.annotations.Nullable;

/** Stores first and repeated uploads of content. */
final class Upload {
    private static final int EXCERPT = 500;

    private Upload() {}

    /** Stores the upload. The payee of a content item must not change, so another creator's upload is refused. */
    static void keep(Content.Upload content) {
        var owner = db.find($.Content, content.id()).map(Content::creator).orElse(content.creator());
        if (!owner.equals(content.creator())) {
            throw refuse("the content '" + content.id() + "' is " + owner + "'s; take another id");
        }
        db.upsert(
                $.Content,
                content.id(),
                $.Content.creator.to(content.creator()),
                $.Content.text.to(content.text()),
                $.Content.status.to(UPLOADED));
        if (content.price() != null) {
            db.update($.Content, content.id(), $.Content.price.to(ContentMarketplace.cents(content.price())));
        }
        if (content.file() != null) {
            db.update($.Content, content.id(), $.Content.file.to(content.file()));
        }
        withdrawQuestions("Content/" + content.id());
    }

    // A moderator must not decide on a replaced text, and the next question waits for its turn.
    private static void withdrawQuestions(String about) {
        for (var task : db.list($.Task, where($.Task.about.is(about), $.Task.state.is(Task.State.OPEN)))) {
            try {
                send($.Task.complete, new Complete(task.id(), Task.EXPIRED, "something newer was uploaded"));
            } catch (KontorException answered) {
                // A moderator answered first; the asking rule sees that the content has changed.
            }
        }
    }

    /** Returns the first 500 characters, or 499 if the cut would split a surrogate pair. */
    static String beginning(@Nullable String text) {
        if (text == null || text.length() <= EXCERPT) {
            return text == null ? "" : text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(EXCERPT - 1)) ? EXCERPT - 1 : EXCERPT);
    }
}
