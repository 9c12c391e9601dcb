package dev.tepui.storage.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.group.consensus.raft.RaftConsensus;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.confined.StoreLocation;
import dev.tepui.storage.objectstore.s3.S3Settings;
import dev.tepui.testing.IntegrationTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class ConfigurationTest {
    private static final List<StoreLocation> ANYWHERE = List.of(StoreLocation.EVERYWHERE);

    @Test
    void shouldDefaultToASelfBootstrappingSingleNodePool() {
        Configuration configuration = Configuration.from(Map.of());

        assertThat(configuration.pool()).isEqualTo("default");
        assertThat(configuration.members().members()).hasSize(1);
        assertThat(configuration.self().address()).isEqualTo("127.0.0.1:8010");
        assertThat(configuration.groups()).isEqualTo(1);
        assertThat(configuration.ports()).isEqualTo(new Configuration.Ports(8000, 8010, 8020, 0));
        assertThat(configuration.autoBootstrap()).isTrue();
        assertThat(configuration.adminTokenFile()).isNull();
        assertThat(configuration.provisioningUrl()).isNull();
        assertThat(configuration.memoryBytes()).isEqualTo(1L << 30);
        assertThat(configuration.vectorMemoryPercent()).isEqualTo(5);
        assertThat(configuration.collectionMaxBytes()).isEqualTo(10L << 30);
    }

    @Test
    void shouldReadWhatAPodTemplateSets() {
        Configuration configuration = Configuration.from(Map.ofEntries(
                Map.entry("TEPUI_POOL", "shop"),
                Map.entry("TEPUI_REGION", "eu-west-1"),
                Map.entry("TEPUI_ZONE", "b"),
                Map.entry("TEPUI_NODE", "shop-b-0"),
                Map.entry("TEPUI_ADDRESS", "10.0.0.7"),
                Map.entry("TEPUI_HOST", "shop-b-0.shop-members.ns.svc"),
                Map.entry(
                        "TEPUI_MEMBERS",
                        "a/shop-a-0.shop-members.ns.svc,b/shop-b-0.shop-members.ns.svc,c/shop-c-0.shop-members.ns.svc"),
                Map.entry("TEPUI_GROUPS", "24"),
                Map.entry("TEPUI_DATA_DIR", "/data"),
                Map.entry("TEPUI_ADMIN_TOKEN_FILE", "/token"),
                Map.entry("TEPUI_PROVISIONING_URL", "http://operator/provisioning/v1/namespaces/ns/pools/shop"),
                Map.entry("TEPUI_FORM", "operator"),
                Map.entry("TEPUI_MEMORY_BYTES", "2147483648"),
                Map.entry("TEPUI_VECTOR_MEMORY_PERCENT", "40"),
                Map.entry("TEPUI_ITEM_COLLECTION_MAX_BYTES", "1000000")));

        assertThat(configuration.self().address()).isEqualTo("shop-b-0.shop-members.ns.svc:8010");
        assertThat(configuration.address()).isEqualTo("10.0.0.7");
        assertThat(configuration.ports().lambda()).isEqualTo(8040);
        assertThat(configuration.dataDirectory()).isEqualTo(Path.of("/data"));
        assertThat(configuration.adminTokenFile()).isEqualTo(Path.of("/token"));
        assertThat(configuration.provisioningUrl().getHost()).isEqualTo("operator");
        assertThat(configuration.autoBootstrap()).isFalse();
        assertThat(configuration.vectorMemoryPercent()).isEqualTo(40);
        assertThat(configuration.collectionMaxBytes()).isEqualTo(1_000_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEPUI_GROUPS        | 0                | must be a number from 1 to 1024
            TEPUI_GROUPS        | many             | must be a number from 1 to 1024, not 'many'
            TEPUI_PORT_API      | 70000            | must be a number from 1 to 65535
            TEPUI_MEMBERS       | a/other          | does not list TEPUI_HOST '127.0.0.1'
            TEPUI_MEMBERS       | b/127.0.0.1      | in zone 'b', but TEPUI_ZONE is 'a'
            TEPUI_MEMBERS       | 127.0.0.1        | is not of the form zone/host
            TEPUI_LOG_FORMAT    | xml              | must be one of text, json, not 'xml'
            TEPUI_FORM          | maybe            | must be one of auto, operator
            TEPUI_MEMORY_BYTES  | 1000             | must be a number from
            TEPUI_VECTOR_MEMORY_PERCENT | 61      | must be a number from 0 to 60
            TEPUI_PROVISIONING_URL | ftp://x       | must be an http or https URL
            TEPUI_PLAIN_PORT    | Closed           | requires TEPUI_TLS_DIR
            TEPUI_PROVISIONING_URL | http://a b    | is not a valid URL
            TEPUI_OBJECT_STORE  | /objects         | must be an s3 or azure or gs or file URL
            TEPUI_OBJECT_STORE  | s3:///prefix     | must be an s3 or azure or gs or file URL
            TEPUI_OBJECT_STORE  | file:///a?prefix=../b | supports only the query ?prefix=
            """)
    void shouldReportInvalidValues(String name, String value, String message) {
        assertThatThrownBy(() -> Configuration.from(Map.of(name, value)))
                .isInstanceOf(Configuration.InvalidException.class)
                .hasMessageContaining(name)
                .hasMessageContaining(message);
    }

    @Test
    void shouldNotLetOneOfSeveralMembersBootstrapAlone() {
        assertThatThrownBy(() -> Configuration.from(
                        Map.of("TEPUI_MEMBERS", "a/127.0.0.1,b/127.0.0.2,c/127.0.0.3", "TEPUI_FORM", "auto")))
                .hasMessageContaining("TEPUI_FORM=auto requires a pool with one member");
    }

    @Test
    void shouldConfineImportsAndExportsAsConfigured(@TempDir Path volume) {
        ObjectStores stores = Configuration.from(Map.of(
                        "TEPUI_OBJECT_STORE",
                        volume.toUri() + "?prefix=store/shop/default/",
                        "TEPUI_OBJECT_STORE_ALLOWED_LOCATIONS",
                        "store, reports/shop"))
                .objectStore()
                .open();

        stores.bucket("reports").put("shop/a", new byte[1]);

        assertThat(volume.resolve("reports/shop/a")).exists();
        assertThatThrownBy(() -> stores.bucket("reports").put("bank/a", new byte[1]))
                .hasMessageContaining("allowedLocations");
        assertThatThrownBy(() -> stores.bucket("store").put("shop/default/a", new byte[1]))
                .hasMessageContaining("holds the backups");
    }

    @Test
    void shouldAcceptABucketNameThatIsNotAHostName() {
        ObjectStoreSettings.Remote store =
                remoteOf(Map.of("TEPUI_OBJECT_STORE", "s3://acme.backups.2026/shop/default/"));

        assertThat(store.bucket()).isEqualTo("acme.backups.2026");
        assertThat(store.prefix()).isEqualTo("shop/default/");
    }

    private static ObjectStoreSettings.Remote remoteOf(Map<String, String> environment) {
        return Configuration.from(environment).objectStore().remote();
    }

    @Test
    void shouldReadTheStoresOfAzureAndGoogle() {
        assertThat(remoteOf(Map.of("TEPUI_OBJECT_STORE", "azure://backups", "TEPUI_OBJECT_STORE_ACCOUNT", "acme"))
                        .vendor())
                .isEqualTo(new ObjectStoreSettings.Azure("acme", null, null));
        assertThat(remoteOf(Map.of("TEPUI_OBJECT_STORE", "gs://acme_backups/shop")))
                .isEqualTo(new ObjectStoreSettings.Remote(
                        "acme_backups", "shop/", new ObjectStoreSettings.Google(null, null)));
        assertThatThrownBy(() -> remoteOf(Map.of("TEPUI_OBJECT_STORE", "azure://backups")))
                .hasMessageContaining("TEPUI_OBJECT_STORE_ACCOUNT");
    }

    @Test
    void shouldReadTheObjectStoreLocation() {
        assertThat(Configuration.from(Map.of()).objectStore())
                .isEqualTo(new ObjectStoreSettings(null, null, null, ANYWHERE));
        assertThat(Configuration.from(Map.of("TEPUI_OBJECT_STORE", "file:///objects"))
                        .objectStore())
                .isEqualTo(new ObjectStoreSettings(Path.of("/objects"), "backups", null, ANYWHERE));
        assertThat(Configuration.from(Map.of("TEPUI_OBJECT_STORE", "file:///objects/?prefix=b/ns/pool/"))
                        .objectStore())
                .isEqualTo(new ObjectStoreSettings(Path.of("/objects"), "b/ns/pool", null, ANYWHERE));
        assertThat(remoteOf(Map.of("TEPUI_OBJECT_STORE", "s3://bucket", "TEPUI_REGION", "eu-west-1")))
                .isEqualTo(new ObjectStoreSettings.Remote(
                        "bucket",
                        "",
                        new ObjectStoreSettings.S3(new S3Settings(null, "eu-west-1", false, null, null))));
        assertThat(remoteOf(Map.of(
                                "TEPUI_OBJECT_STORE", "s3://bucket/ns/pool/",
                                "TEPUI_OBJECT_STORE_ENDPOINT", "https://minio:9000",
                                "TEPUI_OBJECT_STORE_REGION", "here",
                                "TEPUI_OBJECT_STORE_CA_FILE", "/ca.crt",
                                "TEPUI_OBJECT_STORE_CREDENTIALS_DIRECTORY", "/credentials"))
                        .vendor())
                .isEqualTo(new ObjectStoreSettings.S3(new S3Settings(
                        URI.create("https://minio:9000"), "here", true, Path.of("/ca.crt"), Path.of("/credentials"))));
    }

    /** Port forwarding and probes use a pod's other addresses, while nodes on one machine must not collide. */
    @Test
    void shouldListenOnAllAddressesOfAPodButOnNoOtherLoopbackAddress() {
        assertThat(List.of("10.1.2.3", "fd00::7", "127.0.0.1", "127.51.0.1", "::1").stream()
                        .map(address -> Configuration.from(Map.of("TEPUI_ADDRESS", address)))
                        .map(configuration -> configuration.listenAddress() + " " + configuration.stopDelayMillis()))
                .containsExactly("0.0.0.0 5000", "0.0.0.0 5000", "127.0.0.1 0", "127.51.0.1 0", "::1 0");
        assertThat(Configuration.from(Map.of("TEPUI_STOP_DELAY_SECONDS", "2")).stopDelayMillis())
                .isEqualTo(2_000);
    }

    @Test
    void shouldListAllProblemsAtOnce() {
        assertThatThrownBy(() -> Configuration.from(Map.of("TEPUI_GROUPS", "x", "TEPUI_FORM", "y")))
                .hasMessageContaining("TEPUI_GROUPS")
                .hasMessageContaining("TEPUI_FORM");
    }

    @Test
    void shouldKeepAPodOfOneGibibyteWithinItsMemory() throws IOException {
        long mib = 1L << 20;
        String flags = Files.readString(Path.of("jvm.options"));
        assertThat(flags).contains("\n-XX:MaxRAMPercentage=25\n");
        long heap = 1024 / 4;
        // This limit does not cover vectors; VectorMemory enforces its own.
        assertThat(flags).contains("\n-Dio.netty.maxDirectMemory=" + MemoryBudget.DIRECT_BYTES + "\n");
        long direct = MemoryBudget.DIRECT_BYTES / mib;
        long metaspace = mebibytes(flags, "-XX:MaxMetaspaceSize=");
        long code = mebibytes(flags, "-XX:ReservedCodeCacheSize=");
        MemoryBudget budget = MemoryBudget.of(1024 * mib, heap * mib, RaftConsensus.LOG_MEMORY_BYTES, 5);

        // As in the table of MemoryBudget's comment.
        assertThat(new long[] {heap, direct, metaspace, code}).containsExactly(256, 64, 96, 64);
        assertThat(new long[] {
                    MemoryBudget.METASPACE_BYTES / mib,
                    MemoryBudget.CODE_BYTES / mib,
                    MemoryBudget.STACKS_BYTES / mib,
                    RaftConsensus.LOG_MEMORY_BYTES / mib,
                    budget.vectorBytes() / mib,
                    Math.round((double) budget.storeCacheBytes() / mib),
                    MemoryBudget.REST_BYTES / mib
                })
                .containsExactly(metaspace, code, 32, 40, 51, 269, 152);
        assertThat(256 + direct + metaspace + code + 32 + 40 + 51 + 269 + 152).isEqualTo(1024);
        assertThat(budget.fixedBytes() + budget.vectorBytes() + budget.storeCacheBytes())
                .isEqualTo(1024 * mib);
        assertThat(budget.writeBufferBytes()).isEqualTo(budget.storeCacheBytes() / 4);
        assertThat(budget.warning()).isEmpty();
    }

    @Test
    void shouldGiveALargerPodsMemoryToTheStoreAndWarnInATooSmallOne() {
        long mib = 1L << 20;
        assertThat(MemoryBudget.of(8192 * mib, 256 * mib, 40 * mib, 0).storeCacheBytes())
                .isEqualTo((8192 - 704) * mib);
        MemoryBudget small = MemoryBudget.of(512 * mib, 256 * mib, 40 * mib, 0);
        assertThat(small.storeCacheBytes()).isEqualTo(64 * mib);
        assertThat(small.warning()).hasValueSatisfying(text -> assertThat(text).contains("TEPUI_MEMORY_BYTES"));
    }

    /** Covers the example in docs/sizing.md, and pods with less room than requested. */
    @Test
    void shouldGiveVectorsTheConfiguredShareIfAvailable() {
        long mib = 1L << 20;
        MemoryBudget large = MemoryBudget.of(4096 * mib, 1024 * mib, 40 * mib, 13);
        assertThat(large.vectorBytes() / mib).isEqualTo(532);
        assertThat(large.storeCacheBytes()).isEqualTo(large.totalBytes() - 1472 * mib - large.vectorBytes());

        MemoryBudget normal = MemoryBudget.of(1024 * mib, 256 * mib, 40 * mib, 60);
        assertThat(normal.vectorBytes()).isEqualTo((1024 - 704 - 64) * mib);
        assertThat(normal.warning()).isEmpty();

        MemoryBudget small = MemoryBudget.of(512 * mib, 128 * mib, 40 * mib, 60);
        assertThat(small.vectorBytes() / mib).isEqualTo(25);
    }

    @Test
    void shouldCountAHeapThatTheUserHasIncreased() {
        long mib = 1L << 20;
        assertThat(MemoryBudget.heapBytes(1024 * mib, 256 * mib)).isEqualTo(256 * mib);
        assertThat(MemoryBudget.heapBytes(1024 * mib, 512 * mib)).isEqualTo(512 * mib);
        // A quarter of a 16 GiB machine, without a container limit.
        assertThat(MemoryBudget.heapBytes(1024 * mib, 4096 * mib)).isEqualTo(256 * mib);
        assertThat(MemoryBudget.heapOfThisProcess(1L << 60))
                .as("with both survivor spaces")
                .isGreaterThan(Runtime.getRuntime().maxMemory());
    }

    private static long mebibytes(String flags, String flag) {
        Matcher found = Pattern.compile("^" + Pattern.quote(flag) + "(\\d+)m$", Pattern.MULTILINE)
                .matcher(flags);
        assertThat(found.find()).as(flag).isTrue();
        return Long.parseLong(found.group(1));
    }
}
