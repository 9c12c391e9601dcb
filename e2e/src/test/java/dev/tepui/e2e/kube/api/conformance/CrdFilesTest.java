package dev.tepui.e2e.kube.api.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.e2e.OnBothApiServers;
import dev.tepui.e2e.kube.api.conformance.ApiUnderTest.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/**
 * Applies the example files of the CRDs to an API server. The server must accept or reject the same files as the
 * offline validation in the module {@code crds}, with the message that each file expects.
 */
@OnBothApiServers
class CrdFilesTest {
    private static final Path CRDS = Path.of("..", "crds");
    private static final Path FILES = CRDS.resolve("src/test/resources");
    private static final String EXPECT = "# expect: ";
    private static ApiUnderTest api;

    @BeforeAll
    static void installDefinitions() throws IOException {
        api = ApiUnderTest.start();
        for (String plural : List.of("tables", "globaltables", "storagepools", "backups", "backupschedules")) {
            String definition = Files.readString(CRDS.resolve(plural + ".tepui.dev-v1.yaml"));
            String path = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + plural + ".tepui.dev";
            Response applied = api.apply(path + "?force=true", "test", definition);
            assertThat(applied.code()).as(applied.message()).isIn(200, 201);
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> api.get("/apis/tepui.dev/v1alpha1/" + plural).code() == 200);
        }
    }

    @AfterAll
    static void stop() {
        api.close();
    }

    @TestFactory
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> tables() throws IOException {
        return Stream.concat(files("tables", "tables"), files("globaltables", "globaltables"));
    }

    @TestFactory
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> pools() throws IOException {
        return files("pools", "storagepools");
    }

    @TestFactory
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    Stream<DynamicTest> backupsAndTheirSchedules() throws IOException {
        return Stream.concat(files("backups", "backups"), files("schedules", "backupschedules"));
    }

    private static Stream<DynamicTest> files(String folder, String plural) throws IOException {
        try (Stream<Path> files = Files.list(FILES.resolve(folder))) {
            return files.filter(f -> !f.toString().endsWith(".old.yaml")).sorted().toList().stream()
                    .map(f -> DynamicTest.dynamicTest(folder + "/" + f.getFileName(), () -> check(f, plural)));
        }
    }

    /** A new object has no status, even if one is sent. Returns the resulting resource version. */
    private static String withStatus(String path, Response created, JsonNode file) throws IOException {
        if (!file.has("status")) {
            return created.version();
        }
        ObjectNode object = (ObjectNode) file;
        object.withObjectProperty("metadata").put("resourceVersion", created.version());
        Response changed = api.put(path + "/status", object);
        assertThat(changed.code()).as(changed.message()).isEqualTo(200);
        return changed.version();
    }

    private static void check(Path file, String plural) throws IOException {
        String collection = "/apis/tepui.dev/v1alpha1/namespaces/default/" + plural;
        Path old = file.resolveSibling(file.getFileName().toString().replace(".yaml", ".old.yaml"));
        Response response;
        String name =
                ApiUnderTest.yaml(Files.readString(file)).at("/metadata/name").asText();
        try {
            if (Files.exists(old)) {
                Response first = api.post(collection, Files.readString(old));
                assertThat(first.code()).as(first.message()).isEqualTo(201);
                String version = withStatus(collection + "/" + name, first, ApiUnderTest.yaml(Files.readString(old)));
                ObjectNode next = (ObjectNode) ApiUnderTest.yaml(Files.readString(file));
                next.withObjectProperty("metadata").put("resourceVersion", version);
                response = api.put(collection + "/" + name + "?fieldValidation=Strict", next);
            } else {
                String withoutNamespace = Files.readString(file).replaceFirst("(?m)^  namespace: .*\n", "");
                response = api.post(collection + "?fieldValidation=Strict", withoutNamespace);
            }
        } finally {
            api.delete(collection + "/" + name);
        }
        if (file.getFileName().toString().startsWith("valid-")) {
            assertThat(response.code()).as(response.message()).isIn(200, 201);
            return;
        }
        // 400 for an unknown field, 422 for a violation of the schema or of a rule.
        assertThat(response.code()).as(response.message()).isIn(400, 422);
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(EXPECT)) {
                String expected = line.substring(EXPECT.length());
                assertThat(response.message()).contains(expected);
            }
        }
    }
}
