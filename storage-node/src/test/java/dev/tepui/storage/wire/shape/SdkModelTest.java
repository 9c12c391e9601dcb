package dev.tepui.storage.wire.shape;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.node.Features;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the API with the model of the AWS SDK for JavaScript. Like DynamoDB, the server ignores members that it does
 * not know, so only this comparison reveals a new one.
 *
 * <p>A member counts as implemented if its operation reads it while it serves the requests in {@code golden/api} and
 * {@code sdk/coverage.txt}. An enum value counts if one of those requests sends it and the operation reads it.
 * {@code sdk/exceptions.txt} lists the rest, with reasons. {@code JavaScriptSdkTest} keeps {@code sdk/requests.txt}
 * equal to the installed SDK.
 */
@Timeout(120)
@IntegrationTest
class SdkModelTest {
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Set<String> OPERATIONS = Features.operationNames();
    private static final ApiModel MODEL = Features.apiModel();
    private static final RequestCoverage COVERAGE = new RequestCoverage();

    private enum Problem {
        NOT_SERVED,
        NOT_IN_THE_MODEL,
        MEMBER_NEVER_READ,
        VALUE_NEVER_SENT
    }

    /** An operation, member or enum value of the SDK that is not implemented. {@code name} ends its path. */
    private record Gap(String path, String name, Problem problem) {
        @Override
        public String toString() {
            return path + (path.endsWith(name) ? "" : " " + name) + ": " + problem;
        }
    }

    /**
     * A line of {@code sdk/exceptions.txt}, which explains the kinds.
     *
     * @param sources the source code of the classes that the reason names
     */
    private record Exemption(String kind, String path, String reason, String sources) {
        boolean covers(Gap gap) {
            if (!(gap.path() + ".").startsWith(path + ".")) {
                return false;
            }
            return kind.equals("rejected")
                    || switch (gap.problem()) {
                        case NOT_SERVED, NOT_IN_THE_MODEL -> false;
                        case MEMBER_NEVER_READ ->
                            kind.equals("ignored") ? gap.path().equals(path) : sources.contains('"' + gap.name() + '"');
                        case VALUE_NEVER_SENT -> words(reason).contains(gap.name());
                    };
        }

        @Override
        public String toString() {
            return kind + " " + path;
        }
    }

    @BeforeAll
    static void replayTheGoldenRequests() throws IOException {
        try (Stream<Path> files = Files.list(RESOURCES.resolve("golden/api"))) {
            for (Path file : files.toList()) {
                COVERAGE.replay(Files.readAllLines(file));
            }
        }
        COVERAGE.replay(lines("coverage.txt"));
    }

    @Test
    void shouldImplementOrRejectEverythingThatTheSdkCanSend() throws IOException {
        List<Exemption> exemptions = exemptions();

        List<String> unreviewed = gaps(lines("requests.txt")).stream()
                .filter(gap -> exemptions.stream().noneMatch(exemption -> exemption.covers(gap)))
                .map(Gap::toString)
                .toList();

        assertThat(String.join("\n", unreviewed))
                .as("Implement these and send them in sdk/coverage.txt, or list them in sdk/exceptions.txt")
                .isEmpty();
    }

    @Test
    void shouldListOnlyExceptionsThatStillApply() throws IOException {
        List<Gap> gaps = gaps(lines("requests.txt"));

        assertThat(exemptions()).allSatisfy(exemption -> {
            assertThat(exemption.kind()).isIn("rejected", "ignored", "read-later");
            assertThat(gaps.stream().anyMatch(exemption::covers))
                    .as("The exception is still needed")
                    .isTrue();
            if (exemption.kind().equals("rejected")) {
                assertThat(COVERAGE.isAlwaysRejected(exemption.path()))
                        .as("A golden request sends it, and every such request fails")
                        .isTrue();
            }
        });
    }

    @Test
    void shouldNoticeEachKindOfGap() {
        List<String> sdk = List.of(
                "Teleport",
                "GetItem.ConsistentRead",
                "GetItem.Teleport",
                "CreateTable.KeySchema.Teleport",
                "CreateTable.KeySchema.KeyType HASH TELEPORT",
                "ListGlobalTables.Limit");

        assertThat(gaps(sdk).stream().map(Gap::toString))
                .containsExactly(
                        "Teleport: NOT_SERVED",
                        "GetItem.Teleport: NOT_IN_THE_MODEL",
                        "CreateTable.KeySchema.Teleport: NOT_IN_THE_MODEL",
                        "CreateTable.KeySchema.KeyType TELEPORT: NOT_IN_THE_MODEL",
                        "ListGlobalTables.Limit: MEMBER_NEVER_READ");
    }

    private static List<Gap> gaps(List<String> sdk) {
        return sdk.stream()
                .map(line -> List.of(line.split(" ")))
                .flatMap(words -> gaps(words.getFirst(), words.subList(1, words.size())).stream())
                .toList();
    }

    private static List<Gap> gaps(String path, List<String> enumValues) {
        List<String> names = List.of(path.split("\\."));
        if (!OPERATIONS.contains(names.getFirst())) {
            return names.size() == 1 ? List.of(new Gap(path, path, Problem.NOT_SERVED)) : List.of();
        }
        Shape shape = MODEL.input(names.getFirst());
        for (String name : names.subList(1, names.size())) {
            if (shape.member(name) == null) {
                return List.of(new Gap(path, names.getLast(), Problem.NOT_IN_THE_MODEL));
            }
            shape = shape.member(name).target();
            while (shape.element() != null) {
                shape = shape.element();
            }
        }
        List<Gap> gaps = enumGaps(path, shape, enumValues);
        if (names.size() > 1 && !COVERAGE.isRead(path)) {
            gaps.add(new Gap(path, names.getLast(), Problem.MEMBER_NEVER_READ));
        }
        return gaps;
    }

    private static List<Gap> enumGaps(String path, Shape type, List<String> values) {
        List<String> known = type.constraints().enumeration();
        List<Gap> gaps = new ArrayList<>();
        for (String value : values) {
            if (known == null || !known.contains(value)) {
                gaps.add(new Gap(path, value, Problem.NOT_IN_THE_MODEL));
            } else if (!COVERAGE.isRead(type, value)) {
                gaps.add(new Gap(path, value, Problem.VALUE_NEVER_SENT));
            }
        }
        return gaps;
    }

    private static List<Exemption> exemptions() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(Path.of("src/main/java"))) {
            files = all.filter(Files::isRegularFile).toList();
        }
        List<Exemption> exemptions = new ArrayList<>();
        for (String line : lines("exceptions.txt")) {
            String[] columns = line.split(" +", 3);
            assertThat(columns).as("The kind, the path and the reason").hasSize(3);
            List<String> named = words(columns[2]);
            StringBuilder sources = new StringBuilder();
            for (Path file : files) {
                if (named.contains(file.getFileName().toString().replace(".java", ""))) {
                    sources.append(Files.readString(file));
                }
            }
            exemptions.add(new Exemption(columns[0], columns[1], columns[2], sources.toString()));
        }
        return exemptions;
    }

    private static List<String> words(String text) {
        return List.of(text.split("\\W+"));
    }

    private static List<String> lines(String name) throws IOException {
        return Files.readAllLines(RESOURCES.resolve("sdk").resolve(name)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
