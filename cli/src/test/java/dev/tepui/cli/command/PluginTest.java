package dev.tepui.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.cli.Golden;
import dev.tepui.crd.kept.KeptList;
import dev.tepui.crd.kept.PurgeRequest;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The arguments, errors and confirmations. {@code KubectlPluginTest} runs the commands on real Kubernetes. */
class PluginTest {
    private static final String CONFIRMED =
            "{\"metadata\":{\"annotations\":{\"tepui.dev/force-recovery\":\"1-5be0c9\"}}}";
    private static final String DELETED = "2026-12-20T10:00:00Z";
    private static final String UNTIL = "2026-12-27T10:00:00Z";
    private static final KeptList KEPT = new KeptList(
            "default",
            List.of(
                    new KeptList.Entry("Table", "t1", "orders", null, DELETED, UNTIL, "2026-12-22T08:00:00Z"),
                    new KeptList.Entry("Table", "t2", "orders", null, DELETED, UNTIL, null),
                    new KeptList.Entry("Table", "t3", "orders", "web", DELETED, UNTIL, null),
                    new KeptList.Entry("Backup", "b1", "orders", null, DELETED, UNTIL, null)));

    private final InputStream standardInput = System.in;
    private FakeKubernetes kubernetes;
    private ObjectNode pool;
    private ObjectNode table;

    record Result(int code, String out, String err) {}

    @BeforeEach
    void startKubernetes(@TempDir Path directory) throws IOException {
        kubernetes = new FakeKubernetes();
        pool = kubernetes.put("storagepools/default", Golden.text("in-pool-without-quorum.yaml"));
        table = kubernetes.put("tables/orders", Golden.text("in-table.yaml"));
        System.setProperty("kubeconfig", kubernetes.writeKubeconfig(directory).toString());
    }

    @AfterEach
    void stopKubernetes() {
        kubernetes.close();
        System.clearProperty("kubeconfig");
        System.setIn(standardInput);
    }

    @Test
    void shouldImpersonateAsTheKubeconfigSpecifies() {
        run("", "status");

        assertThat(kubernetes.identities()).containsExactly("viewer [shop, audit]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stats                                  | 2 | Unmatched argument
            backup                                 | 2 | Missing required parameter
            status -o wide                         | 2 | --output
            backup orders --timeout soon           | 2 | is not a duration
            connect default aws                    | 2 | put -- before a command
            connect --port 70000                   | 2 | between 0 and 65535
            top orders --secret a --service-account b | 2 | only one of
            restore orders --in-place              | 2 | needs --time or --backup
            restore orders --time yesterday        | 2 | Invalid time
            migrate                                | 2 | Missing required subcommand
            purge                                  | 2 | Missing required subcommand
            migrate plan orders                    | 2 | --region
            recover --context absent               | 1 | has no context absent
            status --kubeconfig absent             | 1 | Cannot read the kubeconfig
            --context other status                 | 1 | denied
            -n other status                        | 1 | denied
            status absent                          | 1 | Specify one of: default
            backup absent                          | 1 | has no Table absent
            report --file absent/bundle.zip        | 1 | does not exist
            """)
    void shouldReportAnErrorInOneLine(String arguments, int code, String message) {
        Result result = run("", arguments);

        assertThat(result.err()).startsWith("error: ").contains(message).hasLineCount(1);
        assertThat(result.code()).isEqualTo(code);
        assertThat(result.out()).isEmpty();
        assertThat(kubernetes.writes()).isEmpty();
    }

    @Test
    void shouldMergeTheSlowRequestsOfTheReadableLogs() {
        kubernetes.putMember("default-a-0", Golden.text("in-text-log.txt"));
        kubernetes.putMember("default-b-0", Golden.text("in-json-log.txt"));
        kubernetes.putMember("default-c-0", null);

        Result result = run("", "slow");

        assertThat(result.out()).isEqualTo(Golden.text("out-slow-requests.txt"));
        assertThat(result.err()).contains("Cannot read the log of default-c-0");
        assertThat(run("", "slow -o json").out()).containsSubsequence("R1", "R2", "R3");
    }

    @Test
    void shouldListWhatIsKept() throws IOException {
        kubernetes.putKept(KEPT);
        Golden.assertMatches("out-kept.txt", run("", "kept").out());

        kubernetes.putKept(new KeptList("default", List.of()));
        assertThat(run("", "kept").out()).contains("Nothing is kept");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders | purge table orders                    | 0 | t1,t2
            ''     | purge table t2 --yes                  | 0 | t2
            ''     | purge table orders --tenant web --yes | 0 | t3
            ''     | purge backup orders --yes             | 0 | b1
            yes    | purge table orders                    | 1 | ''
            ''     | purge table orders                    | 1 | ''
            ''     | purge backup t1 --yes                 | 1 | ''
            """)
    void shouldPurgeOnlyWhatIsSelectedAndConfirmed(String typed, String arguments, int code, String ids) {
        kubernetes.putKept(KEPT);

        Result result = run(typed, arguments);

        assertThat(result.code()).as(result.err()).isEqualTo(code);
        assertThat(kubernetes.writes().stream()
                        .map(body -> PurgeRequest.in(new KubernetesSerialization().unmarshal(body, Secret.class))))
                .isEqualTo(ids.isEmpty() ? List.of() : List.of(new PurgeRequest("default", List.of(ids.split(",")))));
    }

    @Test
    void shouldListAndPurgeOnlyTheReleasedVolumesOfTheNamespace() {
        kubernetes.putKept(new KeptList("default", List.of()));
        kubernetes.putVolume("one", "shop", "Tables", "Released");
        kubernetes.putVolume("two", "shop", "Protected", "Released");
        kubernetes.putVolume("bound", "shop", "Tables", "Bound");
        kubernetes.putVolume("foreign", "other", "Tables", "Released");

        assertThat(run("", "kept").out())
                .hasLineCount(3)
                .containsSubsequence("data-one", UNTIL, "data-two", "you purge it");
        assertThat(run("yes", "purge volumes default").code()).isEqualTo(1);
        assertThat(run("", "purge volumes other --yes").code()).isEqualTo(1);
        assertThat(kubernetes.writes()).isEmpty();

        assertThat(run("default", "purge volumes default").code()).isZero();
        assertThat(kubernetes.writes())
                .allMatch(patch -> patch.contains("\"persistentVolumeReclaimPolicy\":\"Delete\""))
                .satisfiesExactly(
                        first -> assertThat(first).contains("one-1"),
                        second -> assertThat(second).contains("two-1"));
    }

    @Test
    void shouldShowWhatTheUserMayRead() {
        Result result = run("", "status");

        assertThat(result.out()).contains("orders", "Incomplete: denied", "conditions.md#confirmationrequired");
        assertThat(result.code()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''             | recover
            y;y            | recover
            default        | recover
            stopped        | recover
            stopped;yes    | recover
            ''             | recover --confirm 1-5be0c9
            ''             | recover --unreachable-members-stopped
            stopped;default| recover --confirm 1-earlier
            stopped;default| recover --dry-run
            ''             | restore orders --in-place --backup nightly
            yes            | restore orders --in-place --backup nightly
            """)
    void shouldChangeNothingWithoutEveryConfirmation(String typed, String arguments) {
        Result result = run(typed, arguments);

        assertThat(result.out() + result.err()).containsAnyOf("may LOSE the writes", "IN ALL ITS REGIONS");
        assertThat(result.code()).isNotZero();
        assertThat(kubernetes.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stopped;default | recover --no-wait
            ''              | recover --no-wait --confirm 1-5be0c9 --unreachable-members-stopped
            """)
    void shouldConfirmTheLossThatItHasShown(String typed, String arguments) {
        assertThat(run(typed, arguments).code()).isZero();
        assertThat(kubernetes.writes()).containsExactly(CONFIRMED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''      | status                         | 3 | conditions.md#entryneedsdecision
            default | recover --dry-run              | 3 | Token of this rejection: t2
            yes     | recover                        | 1 | UpdateItem
            default | recover --confirm t1           | 1 | does not match
            default | recover --no-wait              | 0 | rebuilt from default-c-0
            ''      | recover --no-wait --confirm t2 | 0 | Confirmed the rejection
            """)
    void shouldRejectAPoisonEntryOnlyAfterAConfirmation(String typed, String arguments, int code, String text)
            throws IOException {
        kubernetes.put("storagepools/default", Golden.text("in-pool-with-poison-entries.yaml"));
        String rejection = "{\"metadata\":{\"annotations\":{\"tepui.dev/reject-entries\":\"t2\"}}}";

        Result result = run(typed, arguments);

        assertThat(result.out() + result.err()).contains("4711", text);
        assertThat(result.code()).isEqualTo(code);
        assertThat(kubernetes.writes()).isEqualTo(code == 0 ? List.of(rejection) : List.of());
    }

    @Test
    void shouldRequestAVerificationUnlessOneIsRunning() {
        assertThat(run("", "verify").err()).contains("cannot verify data");
        assertThat(kubernetes.writes()).isEmpty();

        ObjectNode request = pool.withObject("/status/integrity/request")
                .put("requestedAt", "earlier")
                .put("startedAt", "2026-12-23T14:00:00Z")
                .put("progressPercent", 100);
        assertThat(run("", "verify --no-wait").code()).isZero();
        assertThat(kubernetes.writes().getLast())
                .contains("verification-requested-at")
                .doesNotContain("earlier");

        request.put("progressPercent", 40);
        pool.withArray("/status/conditions")
                .addObject()
                .put("type", "DataDamaged")
                .put("status", "True")
                .put("reason", "NoOtherCopy")
                .put("message", "Restore orders.");
        Result result = run("", "verify");
        assertThat(result.out()).contains("Restore orders.", "The pass continues");
        assertThat(result.code()).isEqualTo(3);
        assertThat(kubernetes.writes().getLast()).contains("earlier");
        assertThat(run("", "status").out()).contains("40%", "conditions.md#noothercopy");
    }

    @Test
    void shouldNotOfferABlockedRejection() throws IOException {
        kubernetes
                .put("storagepools/default", Golden.text("in-pool-with-poison-entries.yaml"))
                .withObject("/status/poisonEntries/0")
                .put("obstacle", "A member does not respond.");

        assertThat(run("default", "recover").err()).contains("A member does not respond.", "#poison-entries");
        assertThat(kubernetes.writes()).isEmpty();
    }

    @Test
    void shouldNotClaimQuorumWhileTheOperatorIsDown() throws IOException {
        kubernetes.put("storagepools/default", Golden.text("in-pool.yaml"));
        kubernetes.stopOperator();

        Result result = run("", "recover --dry-run");

        assertThat(result.out()).isEmpty();
        assertThat(result.err()).contains("The operator does not respond", "#bring-the-operator-back");
        assertThat(result.code()).isEqualTo(4);
    }

    @Test
    void shouldNotOfferAnImpossibleRecovery() {
        pool.withObject("/status/quorumLoss").remove("token");

        Result result = run("stopped;default", "recover");

        assertThat(result.err()).contains("quorum-loss.md#troubleshooting").doesNotContain("to continue");
        assertThat(kubernetes.writes()).isEmpty();
    }

    @Test
    void shouldReportThatTheRequestOutlivesATimeout() {
        Result result = run("stopped;default", "recover --timeout 1s");

        assertThat(result.err()).contains("the request stays in effect");
        assertThat(result.code()).isEqualTo(4);
    }

    @Test
    void shouldPrintTheWholeManifestOfARestoreInPlace() throws IOException {
        Result result = run("", "restore Orders_v2 --in-place --time 2020-01-02T03:04:05Z --dry-run");

        Golden.assertMatches("out-restore-in-place.yaml", result.out());
        assertThat(kubernetes.writes()).isEmpty();
    }

    @Test
    void shouldNotReplaceAPendingRestoreInPlace() {
        table.withObject("/spec/restoreInPlace").put("tableID", "current-id");

        assertThat(run("", "restore orders --in-place --backup weekly --yes").err())
                .contains("already requested");
        assertThat(kubernetes.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            re                         | reattach recover replace report restore :4
            restore --in               | --in-place :4
            restore -n shop o          | orders :4
            restore orders o           | :4
            status d                   | default :4
            status -o j                | json :4
            status --context absent d  | :4
            migrate p                  | plan :4
            migrate plan t --reg       | --region :4
            completion k               | kubectl :4
            report --file b            | :0
            connect -- a               | :0
            """)
    void shouldCompleteForKubectl(String typed, String candidates) {
        assertThat(run("", "__complete " + typed).out().lines()).containsExactly(candidates.split(" "));
    }

    @Test
    void shouldPrintHelpVersionAndCompletion() {
        assertThat(run("", "--help").out()).contains("recover", "Exit codes").doesNotContain("__complete");
        assertThat(run("", "restore --help").out()).contains("--in-place", "--namespace");
        assertThat(run("", "--version").out()).startsWith("tepui ");
        assertThat(run("", "completion bash").out()).contains("complete -F", "--in-place");
    }

    /** @param typed the lines of standard input, separated by semicolons */
    private static Result run(String typed, String arguments) {
        System.setIn(new ByteArrayInputStream(typed.replace(';', '\n').getBytes(StandardCharsets.UTF_8)));
        return run(arguments);
    }

    static Result run(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = Plugin.commandLine()
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.split(" "));
        return new Result(code, out.toString(), err.toString());
    }
}
