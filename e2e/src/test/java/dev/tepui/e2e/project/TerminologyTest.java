package dev.tepui.e2e.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/**
 * Applies Checkstyle's word check for Java comments and strings to the manual and to the other text that users read.
 */
class TerminologyTest {
    private static final Path ROOT = ProjectFiles.find().root();
    private static final Pattern NOT_PROSE = Pattern.compile("(?s)```.*?```|`[^`]*`|]\\([^)]*\\)|\"[^\"]*\"");

    /** The CRDs are left out, because their text comes from Java strings. */
    private static final List<String> SHIPPED = List.of(
            "Makefile",
            "storage-node/jvm.options",
            "operator/jvm.options",
            "helm/tepui/Chart.yaml",
            "helm/tepui/values.yaml",
            "helm/tepui/values.schema.json",
            "helm/tepui/alerts",
            "helm/tepui/dashboards",
            "helm/tepui/templates",
            "examples",
            "build",
            "e2e/kubernetes");

    private static Pattern nonStandard;

    @BeforeAll
    static void readPattern() throws IOException, XPathExpressionException {
        String rules = Files.readString(ROOT.resolve("build/checkstyle.xml")).replaceFirst("<!DOCTYPE[^>]*>", "");
        nonStandard = Pattern.compile(XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                        "//module[property[starts-with(@value, 'COMMENT_CONTENT')]]/property[@name='format']/@value",
                        new InputSource(new StringReader(rules))));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "the pool %s it | true",
                "\"%s by the pool\" | true",
                "\"%s\" | false",
                "the field \"%s\" is set | false",
                "status.access.%s | false",
                "connection %s | false"
            })
    void shouldRejectProseButNotNames(String text, boolean rejected) {
        assertThat(nonStandard.matcher(text.formatted("refused")).find()).isEqualTo(rejected);
    }

    @Test
    void shouldUseStandardTermsInTheManual() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path page : ManualTest.pages()) {
            found.addAll(
                    findings(page, NOT_PROSE.matcher(Files.readString(page)).replaceAll(" ")));
        }

        assertThat(found).isEmpty();
    }

    @Test
    void shouldUseStandardTermsInTheChartExamplesAndScripts() throws IOException {
        List<String> found = new ArrayList<>();
        for (String place : SHIPPED) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(place), 1)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (!file.endsWith("checkstyle.xml")) {
                        found.addAll(findings(file, Files.readString(file)));
                    }
                }
            }
        }

        assertThat(found).isEmpty();
    }

    private static List<String> findings(Path file, String text) {
        return nonStandard
                .matcher(text)
                .results()
                .map(word -> ROOT.relativize(file) + ": " + word.group())
                .toList();
    }
}
