package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kontor.node.TestNode;
import kontor.node.http.Rentals;
import kontor.seeds.TakesMinutes;
import kontor.testkit.tools.TestTools;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * OpenAPI Generator turns a node's description into clients that compile. Needs Maven and npm, which fetch the
 * generator and the TypeScript compiler if they are not installed yet.
 */
@Tag("slow")
@TakesMinutes
class ClientGeneratorsTest {
    private static final String GENERATOR = "org.openapitools:openapi-generator-cli:7.17.0";
    private static final String TYPESCRIPT = "typescript@5.9.3";
    /** The generator and the compiler end before the C2 compiler pays off. */
    private static final String JVM_FLAGS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms1g -XX:MetaspaceSize=256m";

    private static final Map<String, String> VARIABLES = Map.of(
            "JAVA_HOME",
            System.getProperty("java.home"),
            "MAVEN_OPTS",
            JVM_FLAGS,
            "JAVA_FLAGS",
            JVM_FLAGS,
            "JAVAC_FLAGS",
            JVM_FLAGS.replace("-X", "-J-X"));
    /** Every client's source, without tests and documents. */
    private static final String CONFIGURATION = """
            {"generatorName":"%s","inputSpec":"openapi.json","outputDir":"%s","additionalProperties":{%s},
            "globalProperties":{"apiDocs":"false","modelDocs":"false","apiTests":"false","modelTests":"false"}}""";

    private static final Map<String, String> CLIENTS = Map.of(
            "java", "\"library\":\"native\",\"openApiNullable\":\"false\"",
            "typescript-fetch", "",
            "python", "",
            "go", "");

    private static final String ASK = """
            import java.math.BigDecimal;
            import org.openapitools.client.ApiClient;
            import org.openapitools.client.api.*;
            import org.openapitools.client.model.*;

            void main(String[] given) {
                var client = new ApiClient().setBasePath(given[0]);
                client.setBearerToken(given[1]);
                BigDecimal three = new VerbsApi(client)
                        .postVerbsRentalAsk(new RentalAsk().id(given[2]).days(3), "key", null, null)
                        .getResult().getPrice();
                BigDecimal two = new DbApi(client)
                        .postDbRentalIdAsk(given[2], new KontorRentalAskAbout().days(2), null, null, null)
                        .getResult().getPrice();
                IO.println(three + " " + two);
            }""";

    @TempDir
    private Path folder;

    @Test
    void clientsInJavaTypeScriptPythonAndGoAreMadeAndCompile() throws IOException {
        try (var node = TestNode.start();
                var shell = Shell.start(folder, VARIABLES)) {
            for (var client : CLIENTS.entrySet()) {
                Files.writeString(
                        folder.resolve(client.getKey() + ".json"),
                        CONFIGURATION.formatted(client.getKey(), client.getKey(), client.getValue()));
            }
            shell.run("curl -s %s/openapi.json -o openapi.json".formatted(node.url()));
            shell.run(fetchGenerator());
            shell.run("$JAVA_HOME/bin/java $JAVA_FLAGS -jar openapi-generator-cli.jar batch --fail-fast "
                    + String.join(
                            " ",
                            CLIENTS.keySet().stream()
                                    .map(name -> name + ".json")
                                    .toList()));
        }
        var variables = new HashMap<>(VARIABLES);
        variables.put("PATH", TestTools.installed().pathWith("npm"));
        try (var shell = Shell.start(folder, variables)) {
            // The generator's own jar has the libraries that its clients use, except for this annotation.
            shell.run("""
                    mkdir -p java/src/main/java/javax/annotation classes
                    echo 'package javax.annotation; public @interface Generated { String value(); String date() default ""; String comments() default ""; }' \\
                        > java/src/main/java/javax/annotation/Generated.java
                    find java/src/main/java -name '*.java' > sources
                    $JAVA_HOME/bin/javac $JAVAC_FLAGS -nowarn -proc:none -cp openapi-generator-cli.jar -d classes @sources""");
            shell.run("""
                    npm install --prefer-offline --no-audit --no-fund --no-save --silent %s
                    npx --no-install tsc --skipLibCheck --noEmit --strict --target es2022 --module nodenext --lib es2022,dom typescript-fetch/index.ts""".formatted(TYPESCRIPT));
        }
        assertThat(folder.resolve("python/openapi_client/models")).isNotEmptyDirectory();
        assertThat(folder.resolve("go/client.go")).isNotEmptyFile();
    }

    @Test
    void aClientForSpringAsksACommandWithATypedBodyAndReply() throws Exception {
        var options = "\"library\":\"restclient\",\"openApiNullable\":\"false\"";
        Files.writeString(folder.resolve("spring.json"), CONFIGURATION.formatted("java", "spring", options));
        Files.writeString(folder.resolve("Ask.java"), ASK);
        try (var rentals = Rentals.start(folder);
                var shell = Shell.start(folder, VARIABLES)) {
            // A narrow role has a short document.
            var caller = rentals.with("write:Rental.ask");
            Files.writeString(
                    folder.resolve("openapi.json"), caller.get("/openapi.json").text());
            shell.run(fetchGenerator());
            shell.run("""
                    $JAVA_HOME/bin/java $JAVA_FLAGS -jar openapi-generator-cli.jar batch --fail-fast spring.json
                    mvn -q -B %s -f spring dependency:build-classpath -DincludeScope=compile -Dmdep.outputFile=../libraries
                    $JAVA_HOME/bin/javac $JAVAC_FLAGS -nowarn -proc:none -cp "$(cat libraries)" -sourcepath spring/src/main/java -d classes Ask.java
                    $JAVA_HOME/bin/java $JAVA_FLAGS -cp "classes:$(cat libraries)" Ask %s %s %s > prices""".formatted(
                    local(), caller.url(), caller.key(), rentals.rental(rentals.renter("Ada"), "'price':9.90")));
        }
        assertThat(folder.resolve("prices")).hasContent("29.70 19.80");
    }

    private static String fetchGenerator() {
        return "mvn -q -B %s dependency:copy -Dartifact=%s -DoutputDirectory=. -Dmdep.stripVersion=true"
                .formatted(local(), GENERATOR);
    }

    private static String local() {
        var repository = System.getProperty("maven.repo.local");
        return repository == null ? "" : "-Dmaven.repo.local=" + repository;
    }
}
