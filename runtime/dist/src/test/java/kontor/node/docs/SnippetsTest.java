package kontor.node.docs;

import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.Business;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The Java in the documents compiles, its businesses load, its tests pass. */
@Tag("slow")
class SnippetsTest {
    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> theJavaOfEveryDocumentIsTrue() throws IOException {
        var documents = Document.all().stream()
                // Their Java needs libraries, so a PageReader builds it with Maven.
                .filter(document ->
                        !List.of("docs/add/libraries.md", "docs/add/spring.md").contains(document.name()))
                .filter(document -> document.blocks().stream()
                        .anyMatch(block -> block.language().equals("java")))
                .toList();
        assertThat(documents)
                .extracting(Document::name)
                .contains("README.md", "docs/language.md", "docs/start/tutorial.md");
        return documents.stream().map(document -> DynamicTest.dynamicTest(document.name(), () -> check(document)));
    }

    @Test
    void aCompileErrorIsReportedWithItsLine() {
        var page = Document.parse("page.md", """
                # Page

                ```java
                final Rule one = on($.Customer.signup, customer -> {
                    send($.Email.sent, customer);
                });
                ```
                """.lines().toList());
        assertThatThrownBy(() -> check(page)).isInstanceOf(AssertionError.class).hasMessageStartingWith("page.md:5: ");
    }

    @Test
    void codeThatCannotBeReplayedIsRefused() {
        var page = Document.parse("page.md", List.of("```java body", "System.nanoTime();", "```"));
        assertThatThrownBy(() -> check(page)).hasMessageContaining("nanoTime");
    }

    @Test
    void aFailureInATestFileIsReportedWithItsMethod() {
        var page = Document.parse("page.md", """
                ```java src/test/java/shop/ShopTest.java
                package shop;

                class ShopTest {
                    @org.junit.jupiter.api.Test
                    void anOrderIsShipped() {
                        throw new AssertionError("it is late");
                    }
                }
                ```
                """.lines().toList());
        assertThatThrownBy(() -> check(page)).hasMessageContainingAll("shop.ShopTest.anOrderIsShipped", "it is late");
    }

    @Test
    void everyRecipeHasABusinessAndATest() throws IOException {
        assertThat(Document.all())
                .filteredOn(document -> document.name().startsWith("docs/recipes/"))
                .isNotEmpty()
                .allSatisfy(recipe -> {
                    var snippets = Snippets.of(recipe);
                    assertThat(snippets.businesses()).as(recipe.name()).isNotEmpty();
                    assertThat(snippets.tests()).as(recipe.name()).isNotEmpty();
                });
    }

    @Test
    void theJavaOfTheGuidesAndTheirReferenceFitsIntoAHundredColumns() throws IOException {
        assertThat(Document.all().stream()
                        .filter(Document::isGuideOrReference)
                        .flatMap(document -> document.blocks().stream())
                        .filter(block -> block.language().equals("java"))
                        .flatMap(block -> block.text().lines()))
                .isNotEmpty()
                .filteredOn(line -> line.length() > 100)
                .isEmpty();
    }

    private void check(Document document) throws Exception {
        var snippets = Snippets.of(document);
        var compiled = Compiled.of(snippets, folder.resolve(document.name().replaceAll("\\W", "-")));
        var usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(compiled.loader());
        try {
            for (var business : snippets.businesses()) {
                // Assembled as on a node, and refused if it could not be replayed.
                rehearse(compiled.load(business).asSubclass(Business.class));
            }
            for (var test : snippets.tests()) {
                run(compiled.load(test));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }

    private static void run(Class<?> test) {
        var methods = AnnotationSupport.findAnnotatedMethods(test, Test.class, HierarchyTraversalMode.TOP_DOWN);
        assertThat(methods).as("the tests of " + test.getName()).isNotEmpty();
        for (var method : methods) {
            try {
                ReflectionSupport.invokeMethod(method, ReflectionSupport.newInstance(test));
            } catch (Exception | AssertionError e) {
                throw new AssertionError(test.getName() + "." + method.getName() + ": " + e, e);
            }
        }
    }
}
