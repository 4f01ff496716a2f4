package kontor.ingress.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.InstantSource;
import kontor.ingress.http.Calls;
import org.junit.jupiter.api.Test;

class FileRightsTest {
    @Test
    @SuppressWarnings("NullAway") // Without a store and files, any read fails.
    void aLinksValidityNeedsNoReadWithoutATimedGrant() {
        var context = new ApiContext(null, null, null, null, InstantSource.system(), null, null, null);

        assertThat(new FileRights(context, Calls.get("/")).whileReadable("f", Duration.ofHours(1)))
                .hasHours(1);
    }
}
