package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PostgresUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://ada:pw@db/shop                                   | pw      | postgres://db:5432/shop
            postgresql://ada:p%40w+1@db:6432/shop?sslmode=require       | p@w+1   | postgres://db:6432/shop
            postgres://ada:p@/w?#:@db/shop                              | p@/w?#: | postgres://db:5432/shop
            "postgres://ada:pw@[::1]/my%20shop"                         | pw      | postgres://[::1]:5432/my shop
            jdbc:postgresql://one,two:5433/shop?user=ada&password=p@w   | p@w     | postgres://one:5432,two:5433/shop
            postgres://ada@db/shop                                      | filed   | postgres://db:5432/shop
            """)
    void aUrlIsReadAsProvidersAndJdbcWriteIt(String text, String password, String shown) {
        var url = PostgresUrl.parse(" " + text + "\n", "filed");

        assertThat(url.properties()).containsEntry("user", "ada").containsEntry("password", password);
        assertThat(url).hasToString(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                         | is not set
            mysql://ada:s3cret@db/shop                 | does not begin with postgres://
            postgres://ada:s3cret@db                   | names no database
            postgres://ada:s3cret/shop                 | no valid host and port
            postgres://ada:s3cret@db:99999/shop        | no valid host and port
            postgres://ada:s3cret%zz@db/shop           | write % as %25
            postgres://ada:s3cret@db/shop?sslmode=yes  | verify-full
            """)
    void aWrongUrlIsRefusedWithoutItsPassword(String text, String reason) {
        assertThatThrownBy(() -> PostgresUrl.parse(text, null))
                .hasMessageContainingAll("KONTOR_POSTGRES_URL", reason)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @ParameterizedTest
    @CsvSource({
        "'', false",
        "sslmode=prefer, false",
        "sslmode=require, true",
        "ssl=true, true",
        "sslrootcert=system, true"
    })
    void onlySomeModesRequireTls(String query, boolean requires) {
        assertThat(PostgresUrl.parse("postgres://db/shop?" + query, null).requiresTls())
                .isEqualTo(requires);
    }

    @ParameterizedTest
    @CsvSource({
        "postgres://db/shop?sslmode=require&sslrootcert=ca.pem, verify-ca",
        "jdbc:postgresql://db/shop?sslrootcert=ca.pem&sslmode=REQUIRE, verify-ca",
        "postgres://db/shop?sslmode=verify-full&sslrootcert=ca.pem, verify-full",
        "postgres://db/shop?sslmode=disable&sslrootcert=ca.pem, disable"
    })
    void requireWithARootCertificateChecksTheAuthority(String text, String mode) {
        assertThat(PostgresUrl.parse(text, null).properties()).containsEntry("sslmode", mode);
    }
}
