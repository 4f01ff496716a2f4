package tills.words;

import java.util.List;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

@Noun
public record Till(String id, List<Long> rung, List<Long> noted) {
    /** A sale is served when its folder has a file with its number. */
    @Verb({"sold", "counted"})
    public record Sale(@Subject String till, long number, String folder) {}
}
