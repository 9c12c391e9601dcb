package dev.tepui.storage.feature.importexport.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tepui.storage.feature.backup.file.ArchiveWriter;
import dev.tepui.storage.feature.backup.file.FullCopy;
import dev.tepui.storage.feature.backup.file.MemoryScratch;
import dev.tepui.storage.feature.importexport.format.ExportFilter;
import dev.tepui.storage.feature.importexport.format.ExportLines;
import dev.tepui.storage.model.catalogue.Archive;
import dev.tepui.storage.model.catalogue.Backup;
import dev.tepui.storage.model.catalogue.Catalogue;
import dev.tepui.storage.model.catalogue.Job;
import dev.tepui.storage.model.catalogue.Tenants;
import dev.tepui.storage.model.changelog.Change;
import dev.tepui.storage.model.changelog.Position;
import dev.tepui.storage.model.encoding.ItemCodec;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.expression.Condition;
import dev.tepui.storage.model.expression.ExpressionException;
import dev.tepui.storage.model.expression.ExpressionRenderer;
import dev.tepui.storage.model.expression.NaiveEvaluator;
import dev.tepui.storage.model.expression.RandomExpressions;
import dev.tepui.storage.model.item.AttributeValue;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.item.Item;
import dev.tepui.storage.model.scaling.Quotas;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.AttributeDefinition;
import dev.tepui.storage.model.table.TableDefinition.KeyElement;
import dev.tepui.storage.model.table.TableDefinition.KeyType;
import dev.tepui.storage.model.table.TableDefinition.Role;
import dev.tepui.storage.objectstore.ObjectStore;
import dev.tepui.storage.objectstore.ObjectStoreException;
import dev.tepui.storage.objectstore.ObjectStores;
import dev.tepui.storage.objectstore.memory.MemoryObjectStore;
import dev.tepui.storage.pool.request.placement.FakePoolTime;
import dev.tepui.storage.property.Seed;
import dev.tepui.storage.task.Pacer;
import dev.tepui.storage.wire.json.JsonText;
import dev.tepui.storage.wire.json.RequestReader;
import dev.tepui.storage.wire.json.StructureJson;
import dev.tepui.storage.wire.shape.ApiModel;
import dev.tepui.storage.wire.shape.Shape;
import dev.tepui.storage.wire.shape.Structure;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares filtered exports with a naive selection from all items. */
class FilteredExportTest {
    private static final Shape REQUEST =
            ApiModel.load(Set.of("ExportTableToPointInTime")).input("ExportTableToPointInTime");
    private static final int GROUPS = 3;
    private static final int PARTITIONS = 6;
    private static final int SORT_KEYS = 8;
    private static final Archive ARCHIVE = new Archive("pool", "table-id", "continuous-1", GROUPS);
    private static final Table TABLE = new Table(
            7,
            "table-id",
            new TableDefinition(
                    "orders",
                    List.of(new AttributeDefinition("pk", KeyType.N), new AttributeDefinition("sk", KeyType.N)),
                    List.of(new KeyElement("pk", Role.HASH), new KeyElement("sk", Role.RANGE)),
                    List.of(),
                    List.of(),
                    TableDefinition.BillingMode.PAY_PER_REQUEST,
                    null,
                    TableDefinition.Options.NONE),
            Table.Status.ACTIVE,
            null,
            0);
    private static final KeyCodec KEYS = KeyCodec.of(TABLE);

    private record Key(int pk, int sk) {
        Map<String, AttributeValue> attributes() {
            return new TreeMap<>(Map.of("pk", number(pk), "sk", number(sk)));
        }

        int group() {
            return ARCHIVE.layout().groupOf(KEYS.encode(attributes()).hash());
        }
    }

    /** A filter in two forms. {@code projected} is empty without a projection. */
    private record Selection(String json, Predicate<Key> keys, Condition condition, List<String> projected) {
        boolean has(Key key, Map<String, AttributeValue> item) {
            return keys.test(key) && (condition == null || NaiveEvaluator.holds(condition, NaiveEvaluator.plain(item)));
        }

        Bytes image(Map<String, AttributeValue> itemOrNull) {
            if (itemOrNull == null) {
                return null;
            }
            Map<String, AttributeValue> kept = new TreeMap<>(itemOrNull);
            kept.keySet().removeIf(name -> !projected.isEmpty() && !projected.contains(name));
            return encode(kept);
        }
    }

    private final RandomGenerator random = Seed.random(FilteredExportTest.class);
    private final RandomExpressions expressions = new RandomExpressions(random);
    private final MemoryObjectStore pool = new MemoryObjectStore();

    /** The items at second 1, which are in the full copy, and at second 2. */
    private final Map<Key, Map<String, AttributeValue>> before = new HashMap<>();

    private final Map<Key, Map<String, AttributeValue>> after = new HashMap<>();
    private final Set<Key> written = new HashSet<>();
    private Catalogue catalogue = new Catalogue(1, new TreeMap<>(Map.of("orders", TABLE)));

    @BeforeEach
    void archive() {
        List<Key> all = Stream.iterate(0, i -> i + 1)
                .limit(PARTITIONS * SORT_KEYS)
                .map(i -> new Key(i / SORT_KEYS, i % SORT_KEYS))
                .sorted(Comparator.comparing(
                        key -> KEYS.encode(key.attributes()).position()))
                .toList();
        for (int group = 0; group < GROUPS; group++) {
            ArchiveWriter writer = new ArchiveWriter(pool, ARCHIVE, group);
            FullCopy copy = writer.copy(KEYS, Position.START, UUID.randomUUID());
            List<Change> changes = new ArrayList<>();
            for (Key key : all) {
                if (key.group() == group && random.nextInt(4) > 0) {
                    before.put(key, item(key));
                    after.put(key, before.get(key));
                    copy.add(encode(before.get(key)));
                }
                while (key.group() == group && random.nextBoolean()) {
                    changes.add(write(key, new Position(changes.size() + 1, 0)));
                }
            }
            copy.finish(1_000);
            writer.changes(Position.START, Position.endOf(1_000), 2_000, changes);
        }
    }

    @Test
    void shouldWriteExactlyTheSelectedItemsAndChanges() throws Exception {
        int lines = 0;
        for (int round = 0; round < 300; round++) {
            Selection selection = selection();
            ExportLines.Format format =
                    random.nextBoolean() ? ExportLines.Format.ION : ExportLines.Format.DYNAMODB_JSON;
            String view = round % 2 == 0 ? null : random.nextBoolean() ? "NEW_IMAGE" : "NEW_AND_OLD_IMAGES";

            List<String> exported = export(selection.json(), format, view);

            assertThat(exported)
                    .as(selection.json())
                    .containsExactlyInAnyOrderElementsOf(expected(selection, format, view));
            lines += exported.size();
        }
        assertThat(lines).isGreaterThan(1_000);
    }

    @Test
    void shouldReadOnlyTheGroupOfThePartitionKey() throws Exception {
        Selection selection = partition(0);
        String own = ARCHIVE.path() + "%04d/".formatted(new Key(0, 0).group());
        pool.names().stream().filter(name -> !name.startsWith(own)).forEach(pool::delete);

        assertThat(export(selection.json(), ExportLines.Format.ION, null))
                .containsExactlyInAnyOrderElementsOf(expected(selection, ExportLines.Format.ION, null));
        assertThatThrownBy(() -> export("{\"ProjectionExpression\":\"p\"}", ExportLines.Format.ION, null))
                .isInstanceOf(ObjectStoreException.class);
    }

    @Test
    void shouldApplyAKeyConditionAfterTheTableHasBeenDeleted() throws Exception {
        Backup last = new Backup(
                "id",
                "last",
                Backup.Type.SYSTEM,
                Backup.Status.AVAILABLE,
                TABLE,
                ARCHIVE,
                0,
                2_000,
                0,
                0,
                0,
                null,
                null,
                null);
        catalogue = new Catalogue(2, new TreeMap<>())
                .withBackups(new TreeMap<>(Map.of("id", last)))
                .withPlacement(catalogue.placement())
                .withPoolVersion(11)
                .withSettings(new Catalogue.Settings(catalogue.sweeps(), Quotas.UNLIMITED, Tenants.NONE));

        assertThat(export(partition(1).json(), ExportLines.Format.ION, null))
                .containsExactlyInAnyOrderElementsOf(expected(partition(1), ExportLines.Format.ION, null));
    }

    private static Selection partition(int pk) {
        String json = "{'KeyConditionExpression':'pk = :k','ExpressionAttributeValues':{':k':{'N':'" + pk + "'}}}";
        return new Selection(json.replace('\'', '"'), key -> key.pk() == pk, null, List.of());
    }

    /** Draws filters until one is valid. */
    private Selection selection() {
        while (true) {
            Selection selection = anySelection();
            try {
                ExportFilter.of(request(selection.json(), ExportLines.Format.ION, null));
                return selection;
            } catch (ExpressionException invalid) {
                assertThat(invalid).hasMessageStartingWith("Invalid FilterExpression");
            }
        }
    }

    private Selection anySelection() {
        JsonText out = new JsonText().beginObject();
        ExpressionRenderer renderer = new ExpressionRenderer();
        Condition condition = random.nextBoolean() ? expressions.condition(2) : null;
        out.member("FilterExpression", condition == null ? null : renderer.of(condition));
        Map<String, AttributeValue> values = new HashMap<>(renderer.values());
        Predicate<Key> keys = random.nextBoolean() ? keyCondition(out, values) : key -> true;
        List<String> projected = Stream.of("pk", "sk", "p", "q", "absent")
                .filter(name -> random.nextInt(4) == 0)
                .toList();
        out.member("ProjectionExpression", projected.isEmpty() ? null : String.join(",", projected));
        if (!values.isEmpty()) {
            out.name("ExpressionAttributeValues").item(values);
        }
        return new Selection(new String(out.endObject().toBytes(), UTF_8), keys, condition, projected);
    }

    private Predicate<Key> keyCondition(JsonText out, Map<String, AttributeValue> values) {
        int pk = random.nextInt(PARTITIONS + 1);
        int sk = random.nextInt(SORT_KEYS);
        String operator = List.of("", "=", "<", "<=", ">", ">=").get(random.nextInt(6));
        values.put(":pk", number(pk));
        if (operator.isEmpty()) {
            out.member("KeyConditionExpression", "pk = :pk");
            return key -> key.pk() == pk;
        }
        values.put(":sk", number(sk));
        out.member("KeyConditionExpression", "pk = :pk AND sk " + operator + " :sk");
        return key -> key.pk() == pk && operator.contains(key.sk() < sk ? "<" : key.sk() > sk ? ">" : "=");
    }

    private List<String> expected(Selection selection, ExportLines.Format format, String viewOrNull)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Key key : viewOrNull == null ? after.keySet() : written) {
            Map<String, AttributeValue> last = after.getOrDefault(key, before.get(key));
            if (last == null || !selection.has(key, last)) {
                continue;
            }
            if (viewOrNull == null) {
                format.lines().write(out, selection.image(last));
            } else {
                Bytes old = viewOrNull.equals("NEW_IMAGE") ? null : selection.image(before.get(key));
                format.lines()
                        .write(
                                out,
                                new ExportLines.ChangedItem(
                                        key.attributes(), old, selection.image(after.get(key)), 1_500));
            }
        }
        return out.toString(UTF_8).lines().toList();
    }

    private static Structure request(String filter, ExportLines.Format format, String viewOrNull) {
        String changes =
                viewOrNull == null ? "" : ",'IncrementalExportSpecification':{'ExportViewType':'" + viewOrNull + "'}";
        String start = "{'TableArn':'arn','S3Bucket':'mine','ExportFormat':'" + format + "'" + changes
                + ",'FilterSpecification':";
        return RequestReader.read(REQUEST, (start.replace('\'', '"') + filter + "}").getBytes(UTF_8));
    }

    /** Runs an export from its stored request, checks the count in its summary, and returns its lines. */
    private List<String> export(String filter, ExportLines.Format format, String viewOrNull) throws Exception {
        MemoryObjectStore bucket = new MemoryObjectStore();
        ExportJob exporting = new ExportJob(
                Pacer.NONE,
                new Stores(pool, bucket),
                MemoryScratch::new,
                () -> catalogue,
                job -> new ArchiveEnds.End.Reached(ARCHIVE),
                () -> REQUEST,
                FakePoolTime.of(System::currentTimeMillis));
        String stored = StructureJson.text(request(filter, format, viewOrNull));
        Job.Export work = new Job.Export("arn", ARCHIVE, viewOrNull == null ? 0 : 1_000, 2_000, stored);
        Job job = new Job(
                "id", work, GROUPS, Collections.emptySortedSet(), Job.Status.RUNNING, 0, 0, Job.Counts.NONE, null);
        for (int part = 0; part < GROUPS; part++) {
            job = job.finished(part, exporting.run(job, part));
        }
        exporting.finish(job);
        List<String> lines = new ArrayList<>();
        for (String name : bucket.names()) {
            if (name.endsWith(".gz")) {
                lines.addAll(text(new GZIPInputStream(bucket.get(name))).lines().toList());
            }
        }
        JsonObject summary = new JsonObject(text(bucket.get("AWSDynamoDB/id/manifest-summary.json")));
        assertThat(summary.getInteger("itemCount")).isEqualTo(lines.size());
        return lines;
    }

    private record Stores(ObjectStore ofPool, ObjectStore bucket) implements ObjectStores {
        @Override
        public ObjectStore bucket(String name) {
            return bucket;
        }
    }

    private static String text(InputStream in) throws IOException {
        try (in) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private Change write(Key key, Position position) {
        Map<String, AttributeValue> item = after.compute(key, (same, old) -> random.nextInt(3) == 0 ? null : item(key));
        written.add(key);
        KeyCodec.Key place = KEYS.encode(key.attributes());
        Change.Kind kind = item == null ? Change.Kind.REMOVE : Change.Kind.MODIFY;
        Bytes image = item == null ? null : encode(item);
        return new Change(position, 1_500, kind, Change.Cause.CLIENT, place.hash(), place.bytes(), null, image, 1_000);
    }

    private Map<String, AttributeValue> item(Key key) {
        Map<String, AttributeValue> item = key.attributes();
        item.putAll(expressions.item());
        return item;
    }

    private static Bytes encode(Map<String, AttributeValue> item) {
        return new Bytes(ItemCodec.encode(new Item(item)));
    }

    private static AttributeValue number(int value) {
        return new AttributeValue.N(BigDecimal.valueOf(value));
    }
}
