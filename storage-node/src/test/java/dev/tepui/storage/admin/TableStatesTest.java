package dev.tepui.storage.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.changelog.Capture;
import dev.tepui.storage.model.changelog.Captures;
import dev.tepui.storage.model.changelog.Images;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.changelog.Progress;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.table.Consumers;
import dev.tepui.storage.model.table.GlobalIndexes;
import dev.tepui.storage.model.table.StreamSinks;
import dev.tepui.storage.model.table.Streams;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Projection;
import dev.tepui.storage.model.table.TableDefinition.ProjectionType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.model.table.VectorIndex;
import dev.tepui.storage.model.table.VectorIndex.DistanceFunction;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.simulation.RealTime;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the reported state of tables with indexes. The operator's tests read the same golden file. */
class TableStatesTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/admin/table-state-with-indexes.json");
    private static final int TABLE = 4;
    private static final Position NOW = new Position(7, 0);

    private final FakeGroups groups = new FakeGroups();
    private final TableStates states = new TableStates(
            groups,
            "us-east-1",
            new FakePoolTime(OptionalLong::empty),
            () -> new Catalogue(0, Collections.emptySortedMap()),
            () -> true,
            new RealTime());

    @Test
    void shouldDescribeIndexesAsTheGoldenFile() throws Exception {
        groups.statistics.put(TABLE, new ReadReply.StatisticsAre(10, 1000));
        groups.statistics.put(6, new ReadReply.StatisticsAre(5, 400));
        groups.statistics.put(7, new ReadReply.StatisticsAre(2, 100));
        groups.statistics.put(9, new ReadReply.StatisticsAre(1, 50));
        groups.statistics.put(10, new ReadReply.StatisticsAre(3, 9228));
        groups.recorded(0, null).recorded(1, "6000aa").recorded(2, "8000").recorded(3, "");

        JsonObject state = state(
                index("by-new", 8, TableIndex.Status.CREATING),
                index("by-day", 7, TableIndex.Status.BACKFILLING),
                index("by-state", 6, TableIndex.Status.ACTIVE),
                index("by-old", 9, TableIndex.Status.DROPPING),
                new TableIndex(
                        new VectorIndex(
                                "by-text",
                                "embedding",
                                768,
                                DistanceFunction.COSINE,
                                List.of(),
                                new Projection(ProjectionType.KEYS_ONLY, List.of())),
                        10,
                        TableIndex.Status.BACKFILLING));

        JsonObject expected = new JsonObject(Files.readString(GOLDEN));
        for (String member :
                List.of("name", "status", "itemCount", "sizeBytes", "globalSecondaryIndexes", "vectorIndexes")) {
            assertThat(state.getValue(member)).as(member).isEqualTo(expected.getValue(member));
        }
    }

    @Test
    void shouldIgnoreGroupsThatDoNotRespond() {
        groups.recorded(0, null).recorded(2, "a000");

        assertThat(percent()).isEqualTo(75);
        groups.captures.clear();
        assertThat(percent()).isZero();
    }

    /** All existing items are recorded but not yet delivered. */
    @Test
    void shouldNotReportAnIndexAsCompleteDuringBackfill() {
        groups.recorded(0, null).recorded(1, null).recorded(2, null).recorded(3, null);

        assertThat(percent()).isEqualTo(99);
    }

    private int percent() {
        return state(index("by-day", 7, TableIndex.Status.BACKFILLING))
                .getJsonArray("globalSecondaryIndexes")
                .getJsonObject(0)
                .getInteger("backfillPercent");
    }

    private JsonObject state(TableIndex... indexes) {
        Consumers consumers = new Consumers(1, Streams.NONE, new GlobalIndexes(List.of(indexes)), StreamSinks.NONE);
        TableDefinition definition = new TableDefinition(
                "orders",
                List.of(new AttributeDefinition("customer", KeyType.S), new AttributeDefinition("state", KeyType.S)),
                List.of(new KeyElement("customer", Role.HASH)),
                List.of(),
                List.of(),
                BillingMode.PAY_PER_REQUEST,
                null,
                TableDefinition.Options.NONE);
        Table without = new Table(TABLE, "id", definition, Table.Status.ACTIVE, "uid", 0);
        Table table = new Table(
                without.number(),
                without.id(),
                definition,
                without.status(),
                without.resource(),
                without.createdAtMillis(),
                without.history(),
                consumers,
                TimeToLive.NONE);
        return AdminRecordsTest.json(
                states.of(table, null).toCompletableFuture().join());
    }

    private static TableIndex index(String name, int number, TableIndex.Status status) {
        return new TableIndex(
                new GlobalIndex(
                        name,
                        List.of(new KeyElement("state", Role.HASH)),
                        new Projection(ProjectionType.ALL, List.of()),
                        null,
                        null,
                        null),
                number,
                status);
    }

    /** Four fake groups, which respond only to reads that have been stubbed. */
    private static final class FakeGroups implements Groups {
        private final GroupLayout layout = GroupLayout.of(4);
        private final Map<Integer, ReadReply.StatisticsAre> statistics = new TreeMap<>();
        private final Map<Integer, Captures> captures = new TreeMap<>();

        /**
         * Stubs the backfill progress of a group.
         *
         * @param place the position, in hexadecimal, up to which items have been recorded for indexes; null if all have
         */
        FakeGroups recorded(int group, String place) {
            Bytes recorded = place == null ? null : new Bytes(HexFormat.of().parseHex(place));
            Progress progress = new Progress(NOW, recorded, NOW, null);
            captures.put(
                    group,
                    new Captures(
                            1,
                            Position.START,
                            Stream.of("index 7", "index 10")
                                    .map(index -> new Capture(index, new Images(true, true), NOW, null, progress))
                                    .toList()));
            return this;
        }

        @Override
        public GroupLayout layout() {
            return layout;
        }

        @Override
        public long appliedIndex(int group) {
            return 0;
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            return CompletableFuture.failedFuture(new UnavailableException("only reads"));
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            ReadReply reply = switch (read) {
                case Read.GetStatistics(int number) -> statistics.get(number);
                case Read.GetCaptures(int table)
                when table == TABLE && captures.containsKey(group) -> new ReadReply.CapturesAre(captures.get(group), 7);
                default -> null;
            };
            return reply == null
                    ? CompletableFuture.failedFuture(new UnavailableException("no response"))
                    : CompletableFuture.completedFuture(reply);
        }
    }
}
