package dev.tepui.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.client.DynamoDbClients;
import dev.tepui.e2e.process.ExternalCommand;
import dev.tepui.e2e.process.ExternalCommand.Output;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.Slow;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Timeout;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs every command of the kubectl plugin on real Kubernetes. See {@link KubectlPlugin} for how it is found. */
class KubectlPluginTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Every secret and every item of this test has this word, which the support bundle must not have. */
    private static final String PLANTED = "planted";

    private static final String GET_ITEM =
            "aws dynamodb get-item --table-name orders --key '{\"pk\": {\"S\": \"planted-first\"}}'";

    private static final String RESOURCES = """
            apiVersion: v1
            kind: PersistentVolume
            metadata: {name: %1$s}
            spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteMany], hostPath: {path: "%2$s"}}
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: objects}
            spec:
              accessModes: [ReadWriteMany]
              storageClassName: ""
              volumeName: %1$s
              resources: {requests: {storage: 1Gi}}
            ---
            apiVersion: tepui.dev/v1alpha1
            kind: StoragePool
            metadata: {name: default}
            spec:
              zones: [{name: a}, {name: b}, {name: c}]
              authentication: Required
              audit: Items
              objectStore: {volumeClaim: {claimName: objects}, archiveIntervalSeconds: 5}
              podAnnotations: {example.com/licence: planted-annotation}
              podTemplate:
                spec:
                  containers:
                    - name: storage-node
                      env:
                        - {name: PROXY_PASSWORD, value: planted-variable}
                        - {name: JDK_JAVA_OPTIONS, value: -Dpassword=planted-option}
            ---
            %3$s
              continuousBackups: {pointInTimeRecoveryEnabled: true}
              contributorInsights: ENABLED
              tags: [{key: owner, value: planted-tag}]
            ---
            %4$s
              streamSinks: [{name: hook, url: "http://default.%1$s.svc:8000/planted-path?key=planted-query"}]
            ---
            %5$s
            """;

    private final String namespace = "plugin-" + UUID.randomUUID().toString().substring(0, 8);
    private final Path directory = ProjectFiles.find().root().resolve("e2e/target/" + namespace);
    private RealCluster cluster;
    private KubectlPlugin plugin;
    private DynamoDbClient client;

    @Slow
    @KubernetesTest
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldRunEveryCommand(RealCluster real) throws IOException {
        ExternalCommand.require("the AWS CLI", ExternalCommand.isInstalled("aws"));
        cluster = real;
        plugin = new KubectlPlugin(cluster, namespace, Files.createDirectories(directory));
        deploy();
        try (DynamoDbClient direct = cluster.dynamoDb(namespace)) {
            client = direct;
            patiently("the first item is written").untilAsserted(() -> put("first"));
            assertAll(
                    this::showStatus,
                    this::complete,
                    this::connect,
                    this::connectWithServiceAccount,
                    this::showHotKeys,
                    this::keepToThePermissionsOfTheUser,
                    this::backUpAndRestore,
                    this::restorePointInTime,
                    this::report,
                    this::connectToPoolWithTlsOnly,
                    this::connectAcrossRestart,
                    this::recover);
        }
        cluster.deleteNamespace(namespace);
        cluster.run("kubectl delete persistentvolume " + namespace);
    }

    private void deploy() throws IOException {
        Path bucket = Files.createDirectory(directory.resolve("bucket"));
        Files.setPosixFilePermissions(bucket, PosixFilePermissions.fromString("rwxrwxrwx"));
        Path manifests = Files.writeString(
                directory.resolve("resources.yaml"),
                RESOURCES.formatted(
                        namespace,
                        bucket,
                        Manifests.table("orders"),
                        Manifests.table("idle"),
                        Manifests.credentials("default")));
        cluster.run("kubectl create namespace " + namespace);
        kubectl("apply -f " + manifests + " -f examples/tls.yaml");
        for (String account : List.of("reader", "viewer")) {
            kubectl("create serviceaccount " + account);
        }
        kubectl("create role reader --verb=read --resource=tables.tepui.dev/items --resource-name=orders");
        kubectl("create rolebinding reader --role=reader --serviceaccount=" + namespace + ":reader");
        kubectl("create rolebinding viewer --clusterrole=view --serviceaccount=" + namespace + ":viewer");
        kubectl("wait --for=condition=PointInTimeRecoveryAvailable --timeout=200s table.tepui.dev/orders");
        cluster.awaitAllMembersReady(namespace);
    }

    private void showStatus() throws IOException {
        plugin.run("status").shows("Serving", "default-a-0", "node-c", "orders");

        Output output = plugin.run("status default -o json");

        JsonNode status = JSON.readTree(output.text());
        // The volumes are directories on the disk of this machine, which may be almost full.
        assertThat(status.path("problems").findValuesAsText("reason")).allMatch("TepuiDiskFillsUp"::equals);
        assertThat(output.code()).isEqualTo(status.path("problems").isEmpty() ? 0 : 3);
        assertThat(status.path("incomplete")).isEmpty();
        assertThat(status.path("members")).hasSize(3).allSatisfy(member -> {
            assertThat(member.path("state").asText()).isEqualTo("Ready");
            assertThat(member.path("dataBytes").asLong()).isPositive();
            assertThat(member.path("diskTotalBytes").asLong()).isPositive();
            assertThat(member.path("lagEntries").isNumber()).isTrue();
            assertThat(member.path("version").asText()).matches("\\d+\\.\\d+.*");
        });
        assertThat(status.findValues("leaders")).anyMatch(leaders -> leaders.asInt() > 0);
        assertThat(status.findValuesAsText("earliestRestorableDateTime")).anyMatch(time -> time.endsWith("Z"));
        plugin.run("status other").failed().shows("has no StoragePool other. Specify one of: default, secure.");
    }

    private void complete() {
        plugin.shell("kubectl tepui completion kubectl > kubectl_complete-tepui; chmod +x kubectl_complete-tepui;"
                        + " kubectl __complete tepui backup -n " + namespace + " or")
                .ok()
                .shows("orders\n:4");
        plugin.shell("kubectl tepui --version").ok().shows("tepui ");
    }

    private void connect() throws IOException {
        String large = "planted".repeat(55_000);
        Files.writeString(
                directory.resolve("item.json"),
                "{\"pk\": {\"S\": \"planted-large\"}, \"value\": {\"S\": \"" + large + "\"}}");

        plugin.run("connect -- sh -c 'aws dynamodb put-item --table-name orders --item file://item.json"
                        + " && aws dynamodb scan --table-name orders --consistent-read > scan.json'")
                .ok();

        assertThat(Files.readString(directory.resolve("scan.json")).contains(large))
                .as("the scan returns the large item")
                .isTrue();
        assertThat(plugin.run("connect default -- sh -c 'exit 7'").code()).isEqualTo(7);
        String script = """
                mkfifo variables; kubectl tepui connect -n %s > variables & trap "kill $!" EXIT
                eval "$(head -n 8 variables)"
                """.formatted(namespace);
        plugin.shell(script + GET_ITEM).ok().shows("planted-value");
    }

    private void connectWithServiceAccount() {
        plugin.run("connect --service-account reader -- " + GET_ITEM).ok().shows("planted-value");
        plugin.run("connect --service-account reader -- " + GET_ITEM.replace("get-item", "delete-item"))
                .failed()
                .shows("AccessDeniedException");
    }

    private void showHotKeys() {
        for (int read = 0; read < 200; read++) {
            client.getItem(
                    request -> request.tableName("orders").key(Map.of("pk", AttributeValue.fromS("planted-first"))));
        }

        plugin.run("top orders --service-account reader").ok().shows("MOST ACCESSED KEYS", "pk=\"planted-first\"");
        plugin.run("top orders --service-account viewer").failed().shows("error: AccessDeniedException");
        plugin.run("top idle").failed().shows("error: ValidationException");
    }

    private void keepToThePermissionsOfTheUser() {
        plugin.shell("""
                kubectl config view --flatten --minify > viewer.yaml
                token=$(kubectl create token viewer -n %1$s)
                export KUBECONFIG=viewer.yaml
                kubectl config set-credentials viewer --token="$token"
                kubectl config set-context --current --user=viewer --namespace=%1$s
                """.formatted(namespace)).ok();
        String viewer = "kubectl tepui --kubeconfig viewer.yaml ";

        plugin.shell(viewer + "status").shows("default-a-0", "Incomplete: Port forwarding is denied.");
        plugin.shell(viewer + "connect -- env").failed().shows("error: Port forwarding is denied.");
        plugin.shell(viewer + "backup orders").failed().shows("error: backups.tepui.dev is forbidden");
        plugin.shell(viewer + "report").ok().shows("warning: missing members/default-a-0/threads.txt");

        kubectl("create role forward --verb=get,create --resource=pods/portforward");
        kubectl("create rolebinding forward --role=forward --serviceaccount=" + namespace + ":viewer");
        plugin.shell(viewer + "connect -- env").failed().shows("error: secrets \"default-credentials\" is forbidden");
        plugin.shell(viewer + "top orders --service-account reader")
                .failed()
                .shows("cannot create resource \"serviceaccounts/token\"");
    }

    private void backUpAndRestore() throws IOException {
        List<String> before = keys("orders");
        plugin.shell("kubectl tepui backup orders --dry-run -n " + namespace
                        + " | kubectl create --dry-run=server -f -")
                .ok();

        plugin.run("backup orders --name nightly").ok().shows("The Backup nightly is available.");
        put("after-backup");
        JsonNode copy = json(plugin.run("restore orders --backup nightly --to copy -o json 2>/dev/null"));

        assertThat(copy.at("/spec/tableName").asText()).isEqualTo("copy");
        assertThat(keys("copy")).isEqualTo(before);
        plugin.shell("""
                kubectl get -n %1$s table.tepui.dev/copy -o yaml > copy.yaml
                kubectl delete -f copy.yaml && kubectl apply -f copy.yaml
                kubectl wait -f copy.yaml --for=condition=Ready --timeout=2m
                """.formatted(namespace)).ok();
        assertThat(kubectl("get table.tepui.dev/copy -o jsonpath={.status.tableID}"))
                .isEqualTo(copy.at("/status/tableID").asText());
        kubectl("delete table.tepui.dev/copy");
        plugin.run("kept").ok().shows("copy", "KEPT UNTIL");
        plugin.type("copy", "purge table copy").ok();
        plugin.run("kept").ok().shows("Nothing is kept");
        plugin.run("restore orders --backup absent --to nothing").failed().shows("There is no Backup absent");
        kubectl("delete table.tepui.dev/nothing --wait=false");
    }

    private void restorePointInTime() {
        List<String> before = keys("orders");
        Instant point = Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
        patiently("the recovery point is archived")
                .until(() -> client.describeContinuousBackups(request -> request.tableName("orders"))
                        .continuousBackupsDescription()
                        .pointInTimeRecoveryDescription()
                        .latestRestorableDateTime()
                        .isAfter(point));
        put("mistake");
        String restore = "restore orders --in-place --time " + point;

        plugin.shell("kubectl tepui -n " + namespace + " " + restore
                        + " --dry-run | kubectl apply --dry-run=server -f -")
                .ok();
        plugin.type("no", restore).failed().shows("replaces ALL items", "Not confirmed");
        plugin.run("restore orders --in-place --yes --time '2 days ago'")
                .failed()
                .shows("its request is withdrawn");
        assertThat(kubectl("get table.tepui.dev/orders -o jsonpath='{.spec.restoreInPlace}'"))
                .isEmpty();
        assertThat(keys("orders")).contains("planted-mistake");

        String undo = plugin.type("orders", restore).ok().shows("100%").text().replaceFirst("(?s).*--backup ", "");
        assertThat(keys("orders")).isEqualTo(before);

        plugin.run("restore orders --in-place --yes --backup '" + undo.strip() + "'")
                .ok();
        assertThat(keys("orders")).contains("planted-mistake");
        assertThat(kubectl("get table.tepui.dev/orders -o jsonpath='{.spec.restoreInPlace}'"))
                .as("nothing remains that a later manifest would conflict with")
                .isEmpty();
    }

    private void report() throws IOException {
        assertThat(kubectl("logs -l tepui.dev/pool=default --tail=-1")).contains("planted-first", "planted-option");

        JsonNode result = json(plugin.run("report --file bundle.zip -o json"));

        Map<String, String> files = unzip(directory.resolve("bundle.zip"));
        assertThat(result.path("missing")).isEmpty();
        assertThat(files.get("members/default-b-0/threads.txt")).contains("Full thread dump");
        assertThat(files.get("members/default-b-0/metrics.txt")).contains("tepui_raft_role");
        assertThat(files.get("members/default-b-0/current.log")).contains(" INFO ");
        assertThat(files.get("resources/tables.yaml")).contains("orders", "streamSinks");
        assertThat(files.get("resources/pods.yaml")).contains("PROXY_PASSWORD");
        assertThat(files.get("slow-requests.txt")).doesNotContain("Cannot read");
        assertThat(json(plugin.run("slow -o json")).get("problems")).isEmpty();
        assertThat(files.get("events.yaml")).contains("StoragePool");
        assertThat(files.keySet()).anyMatch(name -> name.matches("operator/.+/current.log"));
        List<String> secrets = secrets();
        files.forEach((name, text) -> assertThat(text.lines())
                .as(name)
                .noneMatch(line -> line.contains(PLANTED) || secrets.stream().anyMatch(line::contains)));
    }

    /** The keys, tokens and private keys in the namespace's Secrets, plain and in Base64. */
    private List<String> secrets() throws IOException {
        List<String> secrets = new ArrayList<>();
        for (JsonNode data : JSON.readTree(kubectl("get secrets -o json")).findValues("data")) {
            data.properties().stream()
                    .filter(entry -> entry.getKey().matches("AWS_SECRET_ACCESS_KEY|token|.*\\.key|access.json"))
                    .map(entry -> entry.getValue().asText())
                    .forEach(encoded -> {
                        secrets.add(encoded);
                        new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)
                                .lines()
                                .filter(line -> line.length() >= 16)
                                .forEach(secrets::add);
                    });
        }
        assertThat(secrets).hasSizeGreaterThan(6);
        return secrets;
    }

    private void connectToPoolWithTlsOnly() throws IOException {
        kubectl("wait --for=condition=Ready --timeout=120s table.tepui.dev/payments");

        plugin.run("connect secure -- aws dynamodb list-tables").ok().shows("payments");

        JsonNode status = JSON.readTree(plugin.run("status secure -o json").text());
        assertThat(Instant.parse(status.at("/pool/certificateExpiry").asText()))
                .isAfter(Instant.now().plus(Duration.ofDays(300)));
        plugin.run("backup payments --timeout 10s").failed().shows("object store", "Stopped waiting");
    }

    private void connectAcrossRestart() {
        plugin.run("connect -- sh -ec 'kubectl delete pod -n " + namespace + " default-a-0;"
                        + " for member in a b c; do aws dynamodb list-tables; done'")
                .ok();
        cluster.awaitAllMembersReady(namespace);
    }

    private void recover() {
        plugin.run("recover").ok().shows("There is nothing to recover.");
        List<String> before = keys("orders");
        try (DynamoDbClient survivor = DynamoDbClients.of(
                URI.create("http://" + kubectl("get pod default-c-0 -o jsonpath='{.status.podIP}'") + ":8000"))) {
            patiently("the survivor has all items")
                    .until(() -> survivor.scan(request -> request.tableName("orders"))
                                    .count()
                            == before.size());
        }
        loseVolumes("default-a-0", "default-b-0");

        plugin.run("status").failed().shows("ConfirmationRequired", "conditions.md#confirmationrequired");
        assertThat(plugin.run("recover --dry-run")
                        .shows("data-default-a-0", "may LOSE the writes")
                        .code())
                .isEqualTo(3);
        plugin.type("yes", "recover").failed().shows("Not confirmed");
        plugin.run("recover --confirm 1-0000").failed().shows("does not match");
        assertThat(kubectl("get storagepool default -o jsonpath='{.metadata.annotations}'"))
                .doesNotContain("force-recovery");

        plugin.type("default", "recover").ok().shows("The pool accepts writes again.");

        assertThat(kubectl("get storagepool default -o jsonpath='{.status.recoveryEpoch}'"))
                .isEqualTo("1");
        patiently("the table accepts writes").untilAsserted(() -> put("recovered"));
        patiently("no item is lost")
                .untilAsserted(() -> assertThat(keys("orders")).containsAll(before));
    }

    private void loseVolumes(String... pods) {
        for (String pod : pods) {
            cluster.run("kill -STOP " + cluster.process(namespace, pod).pid());
            kubectl("delete pvc data-" + pod + " --wait=false");
        }
        kubectl("delete pod --grace-period=1 " + String.join(" ", pods));
        patiently("the status names the lost members")
                .until(
                        () -> kubectl(
                                "get storagepool default -o jsonpath='{.status.quorumLoss.lostMembers[*].state}'"),
                        "Empty Empty"::equals);
    }

    private void put(String key) {
        client.putItem(request -> request.tableName("orders")
                .item(Map.of(
                        "pk", AttributeValue.fromS("planted-" + key), "value", AttributeValue.fromS("planted-value"))));
    }

    private List<String> keys(String table) {
        return client.scanPaginator(request -> request.tableName(table).consistentRead(true)).items().stream()
                .map(item -> item.get("pk").s())
                .sorted()
                .toList();
    }

    private String kubectl(String arguments) {
        return cluster.run("kubectl --namespace " + namespace + " " + arguments);
    }

    private static JsonNode json(Output output) throws IOException {
        return JSON.readTree(output.ok().text());
    }

    private static Map<String, String> unzip(Path file) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    private static ConditionFactory patiently(String what) {
        return await(what)
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptions();
    }
}
