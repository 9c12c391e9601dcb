package dev.tepui.storage.pool.control.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.TableCodec;
import dev.tepui.storage.model.table.Generations;
import dev.tepui.storage.model.table.InsightsSetting;
import dev.tepui.storage.model.table.InsightsSetting.Mode;
import dev.tepui.storage.model.table.InsightsSettings;
import dev.tepui.storage.model.table.ReplicaChange;
import dev.tepui.storage.model.table.SharedSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.TableDefinitionJson;
import dev.tepui.storage.wire.shape.ApiModel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The Contributor Insights settings in the catalogue's formats, during upgrades and restores, and across regions. */
class InsightsSettingsTest {
    private static final TableDefinitionJson JSON =
            new TableDefinitionJson(ApiModel.load(TableDefinitionJson.OPERATIONS));
    private static final String DECLARATION = """
            {"TableName": "orders", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
             "GlobalSecondaryIndexes": [{"IndexName": "same", "Projection": {"ProjectionType": "ALL"},
              "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]}],
             "ContributorInsights": [%s]}""";
    private static final TableDefinition PLAIN = declared("");
    private static final TableDefinition WANTED = declared("""
            {"IndexName": "same", "ContributorInsightsAction": "ENABLE", "ContributorInsightsMode": "THROTTLED_KEYS"},
            {"ContributorInsightsAction": "ENABLE"}""");
    private static final TableDefinition TRACKED = InsightsSettings.withChangeTime(WANTED.ofExisting(), 5);
    private static final TableChange DISABLE = TableChange.builder()
            .insights(new InsightsSetting("same", false, null))
            .build();

    private static TableDefinition declared(String settings) {
        return JSON.read(DECLARATION.formatted(settings).getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] encode(TableDefinition definition) {
        BinaryWriter out = new BinaryWriter(64);
        TableCodec.putDefinition(out, definition);
        return out.toByteArray();
    }

    @Test
    void shouldKeepTheSettingsThatADeclarationOmitsOrRepeats() {
        assertThat(TRACKED.options().insights())
                .containsExactly(
                        new InsightsSetting(null, true, Mode.ACCESSED_AND_THROTTLED_KEYS, 5),
                        new InsightsSetting("same", true, Mode.THROTTLED_KEYS, 5));
        assertThat(TRACKED.withSettingsOf(PLAIN)).isEqualTo(TRACKED);
        assertThat(TRACKED.withSettingsOf(WANTED)).isEqualTo(TRACKED);
    }

    @Test
    void shouldReadWhatItWrites() {
        TableDefinition full = WANTED.withReplicas(List.of("eu-west-1")).withVectorIndexes(List.of());
        for (TableDefinition definition : List.of(WANTED, TRACKED, full)) {
            assertThat(TableCodec.getDefinition(new BinaryReader(encode(definition))))
                    .isEqualTo(definition);
        }
        TableChange both = DISABLE.toBuilder()
                .replica(new ReplicaChange("eu-west-1", true))
                .build();
        for (TableChange change : List.of(DISABLE, both)) {
            BinaryWriter out = new BinaryWriter(64);
            TableCodec.putChange(out, change);
            assertThat(TableCodec.getChange(new BinaryReader(out.toByteArray())))
                    .isEqualTo(change);
        }
        JsonText text = new JsonText();
        TableDefinitionJson.write(text, WANTED);
        assertThat(JSON.read(text.toBytes())).isEqualTo(WANTED);
    }

    @Test
    void shouldStoreATableThatNeverEnabledItAsBefore() {
        TableDefinition disabled = declared("{\"ContributorInsightsAction\": \"DISABLE\"}");

        assertThat(encode(disabled.ofExisting()))
                .isEqualTo(encode(PLAIN.ofExisting()))
                .startsWith(1);
    }

    @Test
    void shouldKeepTheSettingsInARestoreInPlace() {
        Table current = new Table(1, "old", TRACKED, Table.Status.ACTIVE, null, 0);
        Table staged = Generations.stage(current, null, 10, "new", 9);

        assertThat(Generations.isAligned(staged, current)).isTrue();
        assertThat(Generations.promote(staged, current, 10).definition()).isEqualTo(TRACKED);
    }

    @Test
    void shouldNotShareTheSettingsWithOtherRegions() {
        assertThat(SharedSettings.of(TRACKED)).isEqualTo(SharedSettings.of(PLAIN.ofExisting()));
    }
}
