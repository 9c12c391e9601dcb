package dev.tepui.e2e.release;

import static dev.tepui.e2e.release.JsonClient.OWNER;
import static dev.tepui.e2e.release.PortablePool.MEMBERS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.e2e.process.Prerequisites;
import dev.tepui.e2e.release.Fixture.Expected;
import dev.tepui.e2e.release.Fixture.Read;
import dev.tepui.e2e.release.Fixture.Restore;
import dev.tepui.e2e.scenario.ReleasedBinary;
import dev.tepui.testing.ProjectFiles;
import dev.tepui.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the data and backups of every release open whole when all members start with the current build. The
 * members' clock is an hour after the kill, whatever the real date is.
 *
 * <p>{@code -Dtepui.fixture.commit} first adds the fixture of a new release under that name. This checkout writes it,
 * unless {@code -Dtepui.fixture.checkout} names another built one.
 */
@SystemTest
@Timeout(240)
class ReleasedDataTest {
    /** The test sends its requests to the member that has missed the last writes. */
    private static final String LAGGING = "c";

    private static final String ORDERS = "{'TableName': 'orders'}";

    private PortablePool pool;

    @BeforeAll
    static void addFixture(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        Prerequisites.orSkip(() -> {});
        String commit = System.getProperty("tepui.fixture.commit");
        String checkout = System.getProperty("tepui.fixture.checkout");
        if (commit != null) {
            ProjectFiles release = checkout == null ? ProjectFiles.find() : new ProjectFiles(Path.of(checkout));
            FixtureWriter.write(release, commit, directory);
        }
    }

    @Test
    void shouldHaveAFixtureOfThePreviousRelease() throws IOException {
        assertThat(Fixture.all()).anyMatch(fixture -> fixture.toString().contains(ReleasedBinary.PREVIOUS));
    }

    @ParameterizedTest
    @MethodSource("dev.tepui.e2e.release.Fixture#all")
    void shouldOpenTheDataOfARelease(Fixture fixture, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws IOException {
        Path files = PortablePool.files(directory);
        Expected expected = fixture.unpack(files);
        Instant later = Instant.ofEpochMilli(expected.killedAtMillis()).plus(Duration.ofHours(1));
        List<String> accounts = expected.reads().stream()
                .filter(read -> read.operation().equals("StreamRecords"))
                .map(Read::account)
                .toList();

        try (PortablePool started = new PortablePool(ProjectFiles.find(), directory, later)) {
            pool = started;
            MEMBERS.forEach(pool::start);
            pool.awaitNewestVersion();
            long upgradedMillis = pool.now().toEpochMilli();

            expected.reads().forEach(this::assertSameResponse);
            expected.restores().forEach(this::startRestore);
            accounts.forEach(this::assertAcceptsWrites);
            requestVerification(upgradedMillis);
            if (Files.exists(files.resolve(PortablePool.OBJECTS))) {
                accounts.stream().map(this::restoreNewWrites).toList().forEach(this::assertRestored);
            }
            expected.restores().forEach(this::assertRestored);
            assertSessionExpires();
            assertVerified(upgradedMillis);
        }
    }

    /** Only an eventually consistent read of an index may lag on a ready member. */
    private void assertSameResponse(Read read) {
        JsonClient client = pool.client(LAGGING, read.account());
        String name = read.account() + " " + read.operation() + " " + read.request() + " " + read.part();
        Runnable check = () -> assertThat(
                        (Object) client.call(read.operation(), read.request()).at(read.part()))
                .as(name)
                .isEqualTo(read.result());
        if (read.request().has("IndexName") && !read.request().has("ConsistentRead")) {
            pool.awaitThat(name).untilAsserted(check::run);
        } else {
            check.run();
        }
    }

    /** A transaction changes every order, and so writes to every group, to both indexes and to the stream. */
    private void assertAcceptsWrites(String account) {
        JsonClient client = pool.client(LAGGING, account);
        JsonNode before = client.call("StreamRecords", ORDERS);
        List<String> updates = client.items("orders")
                .valueStream()
                .map(order -> """
                        {'Update': {'TableName': 'orders', 'Key': {'customer': %s, 'serial': %s},
                         'UpdateExpression': 'SET phase = :new', 'ExpressionAttributeValues': {':new': {'S': 'sent'}}}}
                        """.formatted(order.get("customer"), order.get("serial")))
                .toList();

        client.call("TransactWriteItems", "{'ClientRequestToken': 'new', 'TransactItems': " + updates + "}");

        pool.awaitThat("the table, its indexes and its stream have the new writes")
                .untilAsserted(() -> {
                    for (String index : List.of("", ", 'IndexName': 'byTotal'", ", 'IndexName': 'byPhase'")) {
                        assertThat(client.call("Scan", "{'TableName': 'orders'" + index + "}"))
                                .extracting(order -> order.at("/phase/S").asText())
                                .hasSameSizeAs(updates)
                                .containsOnly("sent");
                    }
                    JsonNode after = client.call("StreamRecords", ORDERS);
                    assertThat(after.findValues("eventID"))
                            .hasSize(before.findValues("eventID").size() + updates.size())
                            .doesNotHaveDuplicates();
                    before.forEachEntry((shard, records) -> assertThat(
                                    after.path(shard).valueStream().limit(records.size()))
                            .containsExactlyElementsOf(records));
                });
    }

    /** This recovery point needs the release's archive, the changes that it had not archived, and the new ones. */
    private Restore restoreNewWrites(String account) {
        JsonClient client = pool.client(LAGGING, account);
        long written = pool.now().getEpochSecond();
        pool.awaitThat("the new writes are archived").until(() -> client.latestRecoveryPoint("orders") > written);
        JsonNode request = JsonClient.json(
                "{'TargetTableName': 'from-latest', 'SourceTableName': 'orders', 'UseLatestRestorableTime': true}");
        Restore restore = new Restore(account, "RestoreTableToPointInTime", request, client.items("orders"));
        startRestore(restore);
        return restore;
    }

    private void startRestore(Restore restore) {
        pool.client(LAGGING, restore.account()).call(restore.operation(), restore.request());
    }

    private void assertRestored(Restore restore) {
        JsonClient client = pool.client(LAGGING, restore.account());
        String table = restore.request().get("TargetTableName").asText();
        pool.awaitThat(table + " is restored").until(() -> client.isActive(table));
        assertThat(client.items(table))
                .as("the items of %s in account %s", table, restore.account())
                .containsExactlyInAnyOrderElementsOf(restore.items());
    }

    /** The session's time has passed while the pool was down. */
    private void assertSessionExpires() {
        JsonClient client = pool.client(LAGGING, OWNER);
        pool.awaitThat("only the expired session is deleted")
                .untilAsserted(() -> assertThat(client.call("StreamRecords", "{'TableName': 'sessions'}")
                                .findParents("eventName"))
                        .filteredOn(change -> change.get("eventName").asText().equals("REMOVE"))
                        .extracting(change -> change.at("/dynamodb/Keys/id/S").asText())
                        .containsExactly(FixtureWriter.EXPIRING));
    }

    private void requestVerification(long sinceMillis) {
        MEMBERS.forEach(member -> pool.admin(member, "POST", "/v1/verify", "{'sinceMillis': " + sinceMillis + "}"));
    }

    /**
     * Checks all files and compares the replicas. Member b has the effects of entries as the release applied them, and
     * the other members have replayed those entries with the current build.
     */
    private void assertVerified(long sinceMillis) {
        Predicate<JsonNode> isRecent = pass -> pass.path("verifiedAtMillis").asLong() >= sinceMillis;
        int groups = pool.status(LAGGING).path("groups").size();
        pool.awaitThat("all files and groups are verified").untilAsserted(() -> {
            requestVerification(sinceMillis);
            List<JsonNode> states = MEMBERS.stream()
                    .map(member -> pool.status(member).path("integrity"))
                    .toList();
            assertThat(states).allMatch(state -> isRecent.test(state.path("scrub")));
            assertThat(states.stream()
                            .flatMap(state -> state.path("comparisons").valueStream())
                            .filter(isRecent)
                            .map(pass -> pass.path("group"))
                            .distinct())
                    .hasSize(groups);
        });
        for (String member : MEMBERS) {
            assertThat(pool.admin(member, "GET", "/v1/differences", "").get("differences"))
                    .isEmpty();
            assertThat(pool.status(member).at("/integrity").get("damage"))
                    .as("the damage that member %s has found or repaired", member)
                    .isNullOrEmpty();
        }
    }
}
