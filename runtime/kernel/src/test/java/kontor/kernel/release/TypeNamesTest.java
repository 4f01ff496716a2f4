package kontor.kernel.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class TypeNamesTest {
    private static final TypeNames PARCEL = new TypeNames(
            "{size=one of small, text, large?, stops=list of {city=text, van=one of a, b, with={size=text}?}, weight=integer32}");

    @Test
    void aNameCountsOnlyAtItsOwnDepthAndInItsOwnRole() {
        assertThat(List.of("size", "stops", "weight")).allMatch(PARCEL::hasField);
        assertThat(List.of("city", "van", "small", "text")).noneMatch(PARCEL::hasField);
        assertThat(List.of("small", "text", "large")).allMatch(PARCEL.below("size")::hasConstant);
        assertThat(PARCEL.below("stops").below("van").hasConstant("b")).isTrue();
        assertThat(PARCEL.below("stops").below("city").hasConstant("text")).isFalse();
        assertThat(PARCEL.below("stops").hasField("size")).isFalse();
        assertThat(PARCEL.below("stops").below("with").hasField("size")).isTrue();
    }
}
