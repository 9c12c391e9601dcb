package dev.tepui.storage.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.node.Features;
import dev.tepui.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Golden test of the permissions that requests require. The file has one line per operation and request, followed by
 * each action with its resource, its RBAC permission and its table.
 */
class RequiredPermissionsTest {
    private static final Path FILE = Path.of("src/test/resources/golden/access/demands.txt");

    private final RequiredPermissions demands = new RequiredPermissions("us-east-1");

    @Test
    void shouldMatchTheGoldenFile() throws IOException {
        String expected = Files.readString(FILE);
        StringBuilder actual = new StringBuilder();
        for (String line : expected.lines().toList()) {
            if (line.startsWith("    ")) {
                continue;
            }
            actual.append(line).append('\n');
            if (!line.isEmpty() && !line.startsWith("#")) {
                int space = line.indexOf(' ');
                of(line.substring(0, space), line.substring(space + 1))
                        .forEach(demand ->
                                actual.append("    ").append(text(demand)).append('\n'));
            }
        }
        GoldenFile.assertMatches(FILE, actual.toString());
    }

    @Test
    void shouldCoverEveryOperation() throws IOException {
        Set<String> tested = new TreeSet<>();
        for (String line : Files.readAllLines(FILE)) {
            if (!line.isBlank() && !line.startsWith("#") && !line.startsWith(" ")) {
                tested.add(line.substring(0, line.indexOf(' ')));
            }
        }
        assertThat(tested)
                .as("operations of the API, each with a request in %s", FILE)
                .containsAll(Features.operationNames());
    }

    private List<RequiredPermission> of(String operation, String json) {
        return demands.of(operation, Requests.call(Requests.account("shop", "web", null), operation, json));
    }

    private static String text(RequiredPermission demand) {
        String role = demand.right() == null
                ? "nothing"
                : demand.right().verb() + " " + demand.right().resource()
                        + (demand.right().subresource().isEmpty()
                                ? ""
                                : "/" + demand.right().subresource());
        return demand.action() + "  " + demand.resource() + "  " + role + "  " + demand.table();
    }
}
