package dev.tepui.storage.api.operation.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.tepui.storage.api.operation.ApiErrorMapper;
import dev.tepui.storage.api.operation.Call;
import dev.tepui.storage.api.operation.InMemoryPool;
import dev.tepui.storage.api.operation.ReadMemoryAllowance;
import dev.tepui.storage.api.operation.TableUsageObserver;
import dev.tepui.storage.api.operation.TestOperations;
import dev.tepui.storage.api.operation.registry.Operations;
import dev.tepui.storage.model.command.Command;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.Reply;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.scaling.ScalableDimension;
import dev.tepui.storage.model.scaling.Units;
import dev.tepui.storage.model.table.TableIndex;
import dev.tepui.storage.node.Features;
import dev.tepui.storage.pool.request.capacity.FixedCapacities;
import dev.tepui.storage.pool.request.capacity.TableCapacity.Limit;
import dev.tepui.storage.pool.request.placement.Groups;
import dev.tepui.storage.wire.error.ApiError;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.testing.IntegrationTest;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares searches of indexes that span several groups with sorting all items. Apostrophes stand for double quotes.
 */
@Timeout(60)
@IntegrationTest
class SearchVectorsTest {
    private static final ApiModel MODEL = Features.apiModel();
    private static final int BATCH = 25;
    private static final int ITEMS = 4 * BATCH;
    private static final int DIMENSIONS = 4;

    private record Item(int id, int shelf, int year, int[] vector) {}

    private record Hit(int id, double score) {}

    private final InMemoryPool pool = new InMemoryPool();
    private final List<Item> items = new ArrayList<>();
    private final Random random = new Random(27);
    private int asked;
    private boolean fits = true;
    private final Operations operations =
            TestOperations.of(MODEL, pool.environment(new Members(), ItemSize.COLLECTION_MAX_BYTES));

    /** Wraps the pool's groups to count searches and to simulate exhausted vector memory. */
    private final class Members implements Groups {
        @Override
        public GroupLayout layout() {
            return pool.layout();
        }

        @Override
        public CompletionStage<GroupLayout> layoutAfter(GroupLayout seen) {
            return pool.layoutAfter(seen);
        }

        @Override
        public long appliedIndex(int group) {
            return pool.appliedIndex(group);
        }

        @Override
        public CompletionStage<Reply> write(int group, Command command) {
            return pool.write(group, command);
        }

        @Override
        public CompletionStage<ReadReply> read(int group, Read read, boolean consistent) {
            if (read instanceof Read.SearchVectors) {
                assertThat(consistent).isFalse();
                asked++;
                if (!fits) {
                    return CompletableFuture.completedFuture(new ReadReply.VectorsDoNotFit());
                }
            }
            return pool.read(group, read, consistent);
        }
    }

    @BeforeEach
    void fill() {
        call("CreateTable", """
                {'TableName':'books','BillingMode':'PAY_PER_REQUEST',
                 'KeySchema':[{'AttributeName':'id','KeyType':'HASH'}],
                 'AttributeDefinitions':[{'AttributeName':'id','AttributeType':'N'},
                   {'AttributeName':'shelf','AttributeType':'N'},{'AttributeName':'year','AttributeType':'N'}],
                 'VectorIndexes':[
                   {'IndexName':'all','VectorAttribute':{'AttributeName':'v'},'Dimensions':4,
                    'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'KEYS_ONLY'},
                    'SearchSchema':[{'AttributeName':'year','SearchSchemaElementType':'INLINE_FILTER'}]},
                   {'IndexName':'by-shelf','VectorAttribute':{'AttributeName':'v'},'Dimensions':4,
                    'DistanceFunction':'DOT_PRODUCT','Projection':{'ProjectionType':'KEYS_ONLY'},
                    'SearchSchema':[{'AttributeName':'shelf','SearchSchemaElementType':'HASH'}]}]}""");
        for (int id = 0; id < ITEMS; id++) {
            items.add(new Item(id, random.nextInt(3), 1990 + random.nextInt(20), vector()));
        }
        for (int from = 0; from < ITEMS; from += BATCH) {
            String puts = items.subList(from, from + BATCH).stream()
                    .map(item -> ("{'PutRequest':{'Item':{'id':{'N':'%d'},'shelf':{'N':'%d'},'year':{'N':'%d'},"
                                    + "'v':{'L':%s}}}}")
                            .formatted(item.id(), item.shelf(), item.year(), json(item.vector())))
                    .collect(Collectors.joining(","));
            call("BatchWriteItem", "{'RequestItems':{'books':[" + puts + "]}}");
        }
    }

    /** Uses small integers, so that the naive scores are exact and some are equal. */
    private int[] vector() {
        return random.ints(DIMENSIONS, -5, 6).toArray();
    }

    private static String json(int[] vector) {
        StringBuilder json = new StringBuilder();
        for (int element : vector) {
            json.append(json.isEmpty() ? "[" : ",")
                    .append("{'N':'")
                    .append(element)
                    .append("'}");
        }
        return json.append(']').toString();
    }

    private String call(String operation, String body) {
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        Operations.Entry entry = operations.named(operation);
        Call call = new Call(
                Caller.ITSELF,
                RequestReader.read(entry.shape(), json),
                json,
                ReadMemoryAllowance.UNLIMITED,
                TableUsageObserver.NONE);
        JsonText out = new JsonText();
        try {
            entry.operation().handle(call).toCompletableFuture().join().write(out);
        } catch (CompletionException failed) {
            throw ApiErrorMapper.toApiError(failed).orElseThrow();
        }
        return new String(out.toBytes(), StandardCharsets.UTF_8);
    }

    private List<Hit> search(String index, int[] vector, int topK, String more) {
        String response = call(
                "SearchVectors",
                "{'TableName':'books','IndexName':'%s','SearchVector':%s,'TopK':%d%s}"
                        .formatted(index, json(vector), topK, more));
        return new JsonObject(response)
                .getJsonArray("SearchResults").stream()
                        .map(JsonObject.class::cast)
                        .map(found -> new Hit(
                                Integer.parseInt(found.getJsonObject("Item")
                                        .getJsonObject("id")
                                        .getString("N")),
                                found.getDouble("Score")))
                        .toList();
    }

    private static double distance(int[] one, int[] other) {
        double sum = 0;
        for (int i = 0; i < DIMENSIONS; i++) {
            sum += (one[i] - other[i]) * (one[i] - other[i]);
        }
        return (float) Math.sqrt(sum);
    }

    private static double product(int[] one, int[] other) {
        double sum = 0;
        for (int i = 0; i < DIMENSIONS; i++) {
            sum += one[i] * other[i];
        }
        return sum;
    }

    /** Any of several equally near items may be omitted. */
    private static void check(List<Hit> found, List<Hit> all, int topK) {
        assertThat(found).doesNotHaveDuplicates().isSubsetOf(all);
        assertThat(found.stream().map(Hit::score))
                .containsExactlyElementsOf(
                        all.stream().map(Hit::score).limit(topK).toList());
    }

    private void checkAll(int[] vector, int topK) {
        List<Hit> naive = items.stream()
                .filter(item -> item.year() < 2005)
                .map(item -> new Hit(item.id(), distance(item.vector(), vector)))
                .sorted(Comparator.comparing(Hit::score))
                .toList();
        check(
                search(
                        "all",
                        vector,
                        topK,
                        ",'SearchConditionExpression':'#y < :y','ExpressionAttributeNames':{'#y':'year'},"
                                + "'ExpressionAttributeValues':{':y':{'N':'2005'}}"),
                naive,
                topK);
    }

    private void checkShelf(int shelf, int[] vector, int topK) {
        List<Hit> naive = items.stream()
                .filter(item -> item.shelf() == shelf)
                .map(item -> new Hit(item.id(), product(item.vector(), vector)))
                .sorted(Comparator.comparing(Hit::score).reversed())
                .toList();
        String condition = ",'SearchConditionExpression':'shelf = :s','ExpressionAttributeValues':{':s':{'N':'%d'}}";
        check(search("by-shelf", vector, topK, condition.formatted(shelf)), naive, topK);
    }

    @Test
    void shouldFindWhatSortingAllItemsFinds() {
        for (int round = 0; round < 20; round++) {
            checkAll(vector(), 1 + random.nextInt(100));
            checkShelf(random.nextInt(3), vector(), 1 + random.nextInt(100));
        }
    }

    @Test
    void shouldQueryEachRelevantGroupExactlyOnce() {
        checkAll(vector(), 5);
        assertThat(asked).isEqualTo(pool.count());

        checkShelf(1, vector(), 5);
        assertThat(asked).isEqualTo(pool.count() + 1);
    }

    @Test
    void shouldFindAllWhileGroupsSplit() {
        for (int group = 0; group < 4; group++) {
            int first = pool.layout().firstHash(group);
            pool.split(group, (first + pool.layout().lastHash(group)) / 2);

            checkAll(vector(), ITEMS / 2);
            for (int shelf = 0; shelf < 3; shelf++) {
                checkShelf(shelf, vector(), ITEMS / 2);
            }
        }
    }

    private ApiError rejection(String index) {
        return catchThrowableOfType(ApiError.class, () -> search(index, vector(), 1, ""));
    }

    @Test
    void shouldSuggestAFixWhenVectorMemoryIsExhausted() {
        fits = false;

        assertThat(rejection("all").type()).isEqualTo(ApiError.Type.INTERNAL_SERVER_ERROR);
        assertThat(rejection("all")).hasMessageContainingAll("vector index all", "memory", "spec.vectorMemoryPercent");
    }

    @Test
    void shouldSearchAnIndexOnlyWhenItIsComplete() {
        String create = """
                {'TableName':'books','VectorIndexUpdates':[{'Create':{'IndexName':'later','Dimensions':4,
                 'VectorAttribute':{'AttributeName':'v'},'DistanceFunction':'COSINE',
                 'Projection':{'ProjectionType':'KEYS_ONLY'}}}]}""";
        pool.stopIndexesAt(TableIndex.Status.CREATING);
        call("UpdateTable", create);
        assertThat(rejection("later")).hasMessage("The table does not have the specified index: later");

        pool.stopIndexesAt(TableIndex.Status.BACKFILLING);
        assertThat(rejection("later")).hasMessage("Cannot search backfilling vector index: later");

        pool.freezeCurrent(true);
        pool.stopIndexesAt(null);
        assertThat(search("later", vector(), 100, ""))
                .as("by a member that takes it for unfinished")
                .hasSize(100);
    }

    @Test
    void shouldConsumeReadUnitsOfALimitedTable() {
        FixedCapacities capacities =
                new FixedCapacities().set(new ScalableDimension("books", null, Units.READ), Limit.ON_DEMAND_MAXIMUM, 1);
        pool.limit(capacities);

        // Two searches take half a unit each.
        search("all", vector(), 1, "");
        search("all", vector(), 1, "");

        assertThat(rejection("all").throttling().reason()).isEqualTo("TableReadMaxOnDemandThroughputExceeded");
    }
}
