package kontor.examples.vocabulary;

import java.math.BigDecimal;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Searchable;
import kontor.sdk.StoredFile;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Something to read, hear or see.
 *
 * @param id the id
 * @param creator the creator's id
 * @param text the body
 * @param title the title
 * @param description the description
 * @param keywords the keywords for search
 * @param category the category
 * @param status the status
 * @param price the price of a licence
 * @param priceReason the reason for that price
 * @param views the number of views
 * @param purchases the number of purchases
 * @param file the work itself, if it is more than its text
 */
@Noun
public record Content(
        String id,
        @Indexed @Nullable String creator,
        @Searchable @Nullable String text,
        @Searchable @Nullable String title,
        @Searchable @Nullable String description,
        @Searchable @Nullable List<String> keywords,
        @Indexed @Nullable String category,
        @Indexed @Nullable Status status,
        @Indexed @AtLeast(0) @Nullable BigDecimal price,
        @Nullable String priceReason,
        @Indexed @Nullable Long views,
        @Nullable Long purchases,
        @Nullable StoredFile file) {
    /** Creates content without a file. */
    public Content(
            String id,
            @Nullable String creator,
            @Nullable String text,
            @Nullable String title,
            @Nullable String description,
            @Nullable List<String> keywords,
            @Nullable String category,
            @Nullable Status status,
            @Nullable BigDecimal price,
            @Nullable String priceReason,
            @Nullable Long views,
            @Nullable Long purchases) {
        this(
                id,
                creator,
                text,
                title,
                description,
                keywords,
                category,
                status,
                price,
                priceReason,
                views,
                purchases,
                null);
    }

    /** The status of a content item. */
    public enum Status {
        UPLOADED,
        IN_REVIEW,
        PUBLISHED,
        REJECTED
    }

    /**
     * A creator has uploaded something.
     *
     * @param id its id
     * @param text the body
     * @param creator the creator's id
     * @param price the requested price of a licence
     * @param file the work itself, if it is more than its text
     */
    @Verb("uploaded")
    public record Upload(
            @Subject String id,
            String text,
            String creator,
            @AtLeast(0) @Nullable BigDecimal price,
            @Nullable StoredFile file) {
        /** Creates an upload without a file. */
        public Upload(String id, String text, String creator, @Nullable BigDecimal price) {
            this(id, text, creator, price, null);
        }
    }

    /**
     * A content item was viewed.
     *
     * @param id the content
     */
    @Verb("viewed")
    public record Viewed(@Subject String id) {}

    /**
     * Asks a person to review a draft.
     *
     * @param draft the draft
     */
    @Verb(value = "review", action = true)
    public record Review(Article draft) {}
}
