package dev.tepui.storage.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tepui.storage.simulation.cluster.Setup;
import dev.tepui.storage.simulation.cluster.SimulatedMember;
import dev.tepui.storage.simulation.cluster.SimulatedSource;
import dev.tepui.storage.simulation.cluster.World;
import dev.tepui.storage.simulation.workload.NewTable;
import dev.tepui.testing.IntegrationTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cuts a table with TTL over while the source's stream withholds its last records, and ends the migration. */
@IntegrationTest
class LateMigrationChangesTest {
    private static final String ADVICE_TO_END = "Remove spec.migration";
    private static final String REMOVAL = "null";
    private static final String DISCARD = "{'discardLateChanges': true}";

    @TempDir
    private Path directory;

    private World world;
    private Region region;
    private SimulatedSource source;

    @Test
    void shouldApplyLateDeletionsAndReportForeignOnes() {
        whileRecordsAreWithheld(() -> {
            source.set("deleted", "late");
            source.set("deleted", null);
            source.expire("old");
            source.set("kept", "late");
            cutOver();
            source.set("kept", null);

            source.releaseRecords();

            world.await("the late changes", () -> region.items().containsKey("kept"));
            world.loop().pause(2_000);
            assertThat(region.items()).containsOnlyKeys("kept");
            assertThat(status().path("problem").toString())
                    .contains("SourceWrittenAfterCutover", "found: 1)", "include shard/")
                    .doesNotContain("kept");
        });
    }

    /** Deleting an absent item leaves no change for reverse replication. */
    @Test
    void shouldRollBackTheDeletionOfAnItemWhoseInsertHasNotArrived() {
        whileRecordsAreWithheld(() -> {
            declare(reversible("Source"));
            source.set("deleted", "late");
            declare(reversible("Target"));
            awaitStatus("CutOver");
            region.pool()
                    .client()
                    .once("DeleteItem", "{'TableName': '" + Region.TABLE + "', 'Key': {'pk': {'S': 'deleted'}}}")
                    .expecting();

            declare(reversible("Source"));

            awaitStatus("Following");
            assertThat(region.items()).containsOnlyKeys("old");
        });
    }

    @Test
    void shouldNotBlameAClientForALateChangeThatLostToANewerWrite() {
        whileRecordsAreWithheld(() -> {
            source.set("old", "late");
            cutOver();
            region.put("old", "newer").expecting();

            source.releaseRecords();
            awaitStatus("problem");
            restartMembers();

            assertThat(region.items()).containsEntry("old", "newer");
            assertThat(status().path("sourceStillWritten").asBoolean()).isFalse();
            assertThat(status().path("problem").toString())
                    .contains("LateChangesNotApplied", "found: 1)", "Do not replay")
                    .doesNotContain("client");
        });
    }

    @Test
    void shouldEndARemovedMigrationOnlyWhenLateChangesHaveCeased() {
        whileRecordsAreWithheld(() -> {
            source.set("old", "late");
            cutOver();

            declare(REMOVAL);
            passMinutes(10);
            source.releaseRecords();
            world.loop().pause(3_000);
            assertThat(region.items()).containsEntry("old", "late");
            region.put("new", "written").expecting();

            restartMembers();
            passMinutes(10);
            assertThat(status().path("awaitsLateChanges").asBoolean())
                    .as("ten minutes after the last late change")
                    .isTrue();
            source.disturbance().fail(1);
            passMinutes(10);
            assertThat(status().path("awaitsLateChanges").asBoolean())
                    .as("while the stream cannot be read")
                    .isTrue();
            source.disturbance().fail(0);
            awaitEnd();
        });
    }

    @Test
    void shouldAdviseTheEndOnlyWhenItNoLongerNeedsTheSource() {
        whileRecordsAreWithheld(() -> {
            cutOver();
            assertThat(awaitStatus("accepts writes")).doesNotContain(ADVICE_TO_END);
            declare(REMOVAL);
            declare(migration("Target"));

            passMinutes(15);
            awaitStatus(ADVICE_TO_END);
            source.delete();
            awaitStatus("SourceNotFound");

            declare(REMOVAL);
            awaitEnd();
        });
    }

    @Test
    void shouldNeedADecisionIfTheSourceIsDeletedTooEarly() {
        whileRecordsAreWithheld(() -> {
            cutOver();
            source.delete();

            declare(REMOVAL);
            passMinutes(20);
            assertThat(status().path("message").asText()).contains("had a gap", "tepui.dev/discard-late-changes");

            declare(DISCARD);
            awaitEnd();
            assertThat(region.items()).containsOnlyKeys("old");
        });
    }

    private void whileRecordsAreWithheld(Runnable script) {
        Scripts.run(directory, new Setup(1, Map.of()), started -> {
            world = started;
            region = new Region(world, world.pools().getFirst());
            source = world.source();
            source.set("old", "copied");
            declare(migration("Source"));
            awaitStatus("Following");
            source.withholdRecords();
            script.run();
        });
    }

    private static String migration(String primary) {
        return "{'source': {'tableName': 'source', 'region': 'us-west-2'}, 'quietPeriodSeconds': 2, 'primary': '%s'}"
                .formatted(primary);
    }

    private static String reversible(String primary) {
        return "{'reverseReplication': true, " + migration(primary).substring(1);
    }

    private void declare(String migration) {
        NewTable table = new NewTable(Region.TABLE)
                .with("'TimeToLiveSpecification': {'Enabled': true, 'AttributeName': 'expires'}");
        String declaration = "{'resource': 'table', 'definition': {%s}, 'migration': %s}".formatted(table, migration);
        region.pool()
                .change("PUT", "/v1/tables/" + Region.TABLE, declaration.replace('\'', '"'))
                .expecting();
    }

    private void cutOver() {
        declare(migration("Target"));
        awaitStatus("CutOver");
    }

    private void restartMembers() {
        world.members().forEach(SimulatedMember::crash);
        world.members().forEach(SimulatedMember::start);
        region.pool().awaitReady();
        world.loop().pause(5_000);
    }

    private void passMinutes(int minutes) {
        world.loop().leap(Duration.ofMinutes(minutes));
        world.loop().pause(15_000);
    }

    private JsonNode status() {
        return region.tables().state(Region.TABLE).path("migration");
    }

    private String awaitStatus(String text) {
        return world.await("the status " + text, () -> status().toString(), status -> status.contains(text));
    }

    private void awaitEnd() {
        world.await("the end of the migration", () -> status().isMissingNode());
    }
}
