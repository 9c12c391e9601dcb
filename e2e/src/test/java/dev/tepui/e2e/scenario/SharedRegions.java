package dev.tepui.e2e.scenario;

import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.pool.JoinedPools;
import dev.tepui.testing.ProjectFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Provides a test of global tables with two joined pools that later tests reuse. Each pool has one member, or three if
 * slow tests are enabled. Their directory is printed and kept.
 */
final class SharedRegions implements ParameterResolver {
    private static final FixturePool<Running> REGIONS = new FixturePool<>(SharedRegions::start);

    private record Running(TwoRegions regions) implements AutoCloseable {
        @Override
        public void close() {
            regions.close();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == TwoRegions.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return REGIONS.lease(context).regions();
    }

    private static Running start() {
        try {
            Path directory = Files.createTempDirectory("tepui-regions");
            System.out.println("end-to-end tests: data and logs of both regions are in " + directory);
            ProjectFiles project = ProjectFiles.find();
            int members = TestRepetition.isLong() ? 3 : 1;
            return new Running(new TwoRegions(
                    JoinedPools.start(project, directory, members, project.fastStartOptions(), access(directory))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Both pools accept the key of the test clients, which requests that one forwards to the other need. */
    private static Map<String, String> access(Path directory) throws IOException {
        String json = """
                {"authentication": "Observe", "keys": [{"id": "%s", "secret": "%s"}]}
                """.formatted(DynamoDbClients.KEY_ID, DynamoDbClients.KEY_SECRET);
        return Map.of(
                "TEPUI_ACCESS_FILE",
                Files.writeString(directory.resolve("access.json"), json).toString());
    }
}
