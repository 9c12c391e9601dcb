package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.migration.Migration;
import dev.tepui.storage.model.table.CapacityHistory;
import dev.tepui.storage.model.table.Consumers;
import dev.tepui.storage.model.table.ContinuousBackups;
import dev.tepui.storage.model.table.Generation;
import dev.tepui.storage.model.table.GlobalIndexes;
import dev.tepui.storage.model.table.SimpleSettings;
import dev.tepui.storage.model.table.StreamSink;
import dev.tepui.storage.model.table.StreamSpecification;
import dev.tepui.storage.model.table.StreamSpecification.ViewType;
import dev.tepui.storage.model.table.Streams;
import dev.tepui.storage.model.table.SweepSettings;
import dev.tepui.storage.model.table.Table;
import dev.tepui.storage.model.table.TableArchive;
import dev.tepui.storage.model.table.TableArchives;
import dev.tepui.storage.model.table.TableChange;
import dev.tepui.storage.model.table.TableDefinition;
import dev.tepui.storage.model.table.TableDefinition.BillingMode;
import dev.tepui.storage.model.table.TableDefinition.GlobalIndex;
import dev.tepui.storage.model.table.TableDefinition.LocalIndex;
import dev.tepui.storage.model.table.TableDefinition.Options;
import dev.tepui.storage.model.table.TableDefinition.Tag;
import dev.tepui.storage.model.table.TableReplicas;
import dev.tepui.storage.model.table.TableStream;
import dev.tepui.storage.model.table.TimeToLive;
import dev.tepui.storage.model.table.TimeToLiveSpecification;
import dev.tepui.storage.model.table.VectorIndex;
import java.util.List;
import java.util.function.Function;

/**
 * The binary format of tables and their definitions in the catalogue and the log. {@link EnumCodes} has the codes of
 * enums.
 *
 * <p>On disk and in the log: never change; a new layout needs a new version.
 */
public final class TableCodec {
    private static final int VERSION = 1;

    /** Adds continuous backups and archives. Written only for tables that have them. */
    private static final int WITH_BACKUPS = 2;

    /** Also adds the replica state of a global table. Written only for tables that have one. */
    private static final int WITH_REPLICAS = 3;

    /** Also adds vector indexes. Written only for tables that have them. */
    private static final int WITH_VECTORS = 4;

    /**
     * The prefix for a table that is or was part of a restore in place. Its generation follows, then a table of any
     * version.
     */
    private static final int GENERATION = 74;

    /** The outermost prefix for a table with a live migration. The migration follows, then the table. */
    private static final int MIGRATION = 130;

    /** The innermost prefix, for a table whose hash seed is not its number. The seed follows, then the table. */
    private static final int HASH_SEED = 131;

    private TableCodec() {}

    /** Appends a table. */
    public static void put(BinaryWriter out, Table table) {
        if (table.migration() != null) {
            MigrationCodec.put(out.putByte(MIGRATION), table.migration());
        }
        if (!table.generation().equals(Generation.FIRST)) {
            GenerationCodec.put(out.putByte(GENERATION), table.generation());
        }
        if (table.hashSeed() != table.number()) {
            out.putByte(HASH_SEED).putInt(table.hashSeed());
        }
        boolean archived = table.continuousBackups().enabled()
                || !table.consumers().archives().all().isEmpty();
        TableReplicas replicas = table.consumers().replicas();
        Consumers consumers = table.consumers();
        boolean searched =
                consumers.indexes().all().stream().anyMatch(index -> index.definition() instanceof VectorIndex);
        boolean shared = searched || !replicas.equals(TableReplicas.NONE);
        out.putByte(searched ? WITH_VECTORS : shared ? WITH_REPLICAS : archived ? WITH_BACKUPS : VERSION)
                .putInt(table.number())
                .putString(table.id());
        putDefinition(out, table.definition());
        out.putCode(EnumCodes.TABLE_STATUS, table.status())
                .putOptionalString(table.resource())
                .putLong(table.createdAtMillis());
        CapacityHistory history = table.history();
        out.putVarint(history.onDemandAtMillis())
                .putVarint(history.increasedAtMillis())
                .putVarint(history.decreasedAtMillis())
                .putVarint(history.decreases());
        out.putVarint(consumers.version());
        out.putList(consumers.streams().all(), stream -> putStream(out, stream));
        IndexCodec.putTableIndexes(out, consumers.indexes().all(), GlobalIndex.class);
        SinkCodec.put(out, consumers.sinks());
        TimeToLive timeToLive = table.timeToLive();
        out.putVarint(timeToLive.version())
                .putCode(EnumCodes.TIME_TO_LIVE_STATUS, timeToLive.status())
                .putOptionalString(timeToLive.attribute());
        if (archived || shared) {
            putBackups(out, table);
        }
        if (shared) {
            ReplicasCodec.put(out, replicas);
        }
        if (searched) {
            IndexCodec.putTableIndexes(out, consumers.indexes().all(), VectorIndex.class);
        }
    }

    private static void putBackups(BinaryWriter out, Table table) {
        ContinuousBackups backups = table.continuousBackups();
        out.putVarint(backups.sinceMillis()).putVarint(backups.periodDays()).putVarint(backups.earliestMillis());
        List<TableArchive> archives = table.consumers().archives().all();
        out.putList(
                archives, archive -> out.putString(archive.name()).putCode(EnumCodes.ARCHIVE_STATUS, archive.status()));
    }

    private static Table withBackups(BinaryReader in, Table table) {
        ContinuousBackups backups =
                new ContinuousBackups(in.getVarint(), Math.toIntExact(in.getVarint()), in.getVarint());
        List<TableArchive> archives = IndexCodec.list(
                in, source -> new TableArchive(source.getString(), source.getCode(EnumCodes.ARCHIVE_STATUS)));
        return table.with(backups, new TableArchives(archives));
    }

    /** Reads a table. */
    public static Table get(BinaryReader in) {
        Migration migration = getPrefix(in, MIGRATION, MigrationCodec::get);
        Generation generation = getPrefix(in, GENERATION, GenerationCodec::get);
        Integer hashSeed = getPrefix(in, HASH_SEED, BinaryReader::getInt);
        Table table = getWithoutPrefixes(in);
        table = hashSeed == null ? table : table.withHashSeed(hashSeed);
        table = generation == null ? table : table.withGeneration(generation);
        return migration == null ? table : table.withStored(migration);
    }

    /** Reads the value of an optional prefix, or returns null if the next byte is not its tag. */
    private static <T> T getPrefix(BinaryReader in, int tag, Function<BinaryReader, T> value) {
        if (in.peekByte() != tag) {
            return null;
        }
        in.getByte();
        return value.apply(in);
    }

    private static Table getWithoutPrefixes(BinaryReader in) {
        int version = getVersion(in, WITH_VECTORS);
        Table table = getFirst(in);
        Table archived = version == VERSION ? table : withBackups(in, table);
        Table shared = version < WITH_REPLICAS ? archived : archived.withStored(ReplicasCodec.get(in));
        return version < WITH_VECTORS
                ? shared
                : shared.withStored(IndexCodec.getTableIndexes(in, IndexCodec::getVectorIndex));
    }

    /** Reads the fields that all versions have. */
    private static Table getFirst(BinaryReader in) {
        return new Table(
                in.getInt(),
                in.getString(),
                getDefinition(in),
                in.getCode(EnumCodes.TABLE_STATUS),
                in.getOptionalString(),
                in.getLong(),
                new CapacityHistory(in.getVarint(), in.getVarint(), in.getVarint(), Math.toIntExact(in.getVarint())),
                new Consumers(
                        in.getVarint(),
                        new Streams(IndexCodec.list(in, TableCodec::getStream)),
                        new GlobalIndexes(IndexCodec.getTableIndexes(in, IndexCodec::getGlobalIndex)),
                        SinkCodec.getAll(in)),
                new TimeToLive(in.getVarint(), in.getCode(EnumCodes.TIME_TO_LIVE_STATUS), in.getOptionalString()));
    }

    private static void putStream(BinaryWriter out, TableStream stream) {
        out.putString(stream.label())
                .putCode(EnumCodes.VIEW_TYPE, stream.viewType())
                .putCode(EnumCodes.STREAM_STATUS, stream.status())
                .putLong(stream.createdAtMillis())
                .putLong(stream.disabledAtMillis());
    }

    private static TableStream getStream(BinaryReader in) {
        return new TableStream(
                in.getString(),
                in.getCode(EnumCodes.VIEW_TYPE),
                in.getCode(EnumCodes.STREAM_STATUS),
                in.getLong(),
                in.getLong());
    }

    /** One byte: 0 for unspecified, 1 for no stream, otherwise 2 plus the number of the view type. */
    private static void putSpecification(BinaryWriter out, StreamSpecification specificationOrNull) {
        out.putByte(
                specificationOrNull == null
                        ? 0
                        : specificationOrNull.enabled()
                                ? 2 + EnumCodes.VIEW_TYPE.code(specificationOrNull.viewType())
                                : 1);
    }

    private static StreamSpecification getSpecification(BinaryReader in) {
        int value = in.getByte();
        ViewType viewType = EnumCodes.VIEW_TYPE.find(value - 2);
        if (value >= 2 && viewType == null) {
            throw new EncodingException("unknown stream specification " + value);
        }
        return value == 0 ? null : new StreamSpecification(viewType);
    }

    private static void putTimeToLive(BinaryWriter out, TimeToLiveSpecification specificationOrNull) {
        out.putOptionalString(specificationOrNull == null ? null : specificationOrNull.attributeName());
        if (specificationOrNull != null) {
            out.putBoolean(specificationOrNull.enabled());
        }
    }

    private static TimeToLiveSpecification getTimeToLive(BinaryReader in) {
        String attribute = in.getOptionalString();
        return attribute == null ? null : new TimeToLiveSpecification(attribute, in.getBoolean());
    }

    /** Appends a definition. */
    public static void putDefinition(BinaryWriter out, TableDefinition definition) {
        Options options = definition.options();
        int version = SettingsExtensionCodec.version(
                options.continuousBackups(),
                options.policies(),
                options.replicas(),
                options.vectorIndexes(),
                options.insights());
        out.putByte(version).putString(definition.name());
        IndexCodec.putAttributes(out, definition.attributes());
        IndexCodec.putKey(out, definition.keySchema());
        out.putVarint(definition.localIndexes().size());
        for (LocalIndex index : definition.localIndexes()) {
            out.putString(index.name()).putString(index.sortAttribute());
            IndexCodec.putProjection(out, index.projection());
        }
        out.putBoolean(definition.globalIndexes() != null);
        if (definition.globalIndexes() != null) {
            out.putList(definition.globalIndexes(), index -> IndexCodec.putGlobalIndex(out, index));
        }
        out.putCode(EnumCodes.BILLING_MODE, definition.billingMode());
        IndexCodec.putThroughput(out, definition.provisionedThroughput());
        out.putBoolean(options.simple().deletionProtection())
                .putOptionalString(options.simple().tableClass());
        IndexCodec.putThroughput(out, options.onDemandThroughput());
        putTags(out, options.tags());
        IndexCodec.putThroughput(out, options.warmThroughput());
        putSpecification(out, options.stream());
        putTimeToLive(out, options.timeToLive());
        SettingsExtensionCodec.put(out, version, options.continuousBackups());
        SettingsExtensionCodec.put(out, version, options.policies());
        SettingsExtensionCodec.put(out, version, options.replicas());
        SettingsExtensionCodec.putVectors(out, version, options.vectorIndexes());
        SettingsExtensionCodec.putInsights(out, options.insights());
    }

    /** Reads a definition. */
    public static TableDefinition getDefinition(BinaryReader in) {
        int version = getVersion(in, SettingsExtensionCodec.INSIGHTS);
        return new TableDefinition(
                in.getString(),
                IndexCodec.getAttributes(in),
                IndexCodec.getKey(in),
                IndexCodec.list(in, IndexCodec::getIndex),
                in.getBoolean() ? IndexCodec.list(in, IndexCodec::getGlobalIndex) : null,
                in.getCode(EnumCodes.BILLING_MODE),
                IndexCodec.getThroughput(in),
                new Options(
                        SimpleSettings.NONE
                                .withDeletionProtection(in.getBoolean())
                                .withTableClass(in.getOptionalString()),
                        IndexCodec.getThroughput(in),
                        getTags(in),
                        IndexCodec.getThroughput(in),
                        getSpecification(in),
                        getTimeToLive(in),
                        SettingsExtensionCodec.getBackups(in, version),
                        SettingsExtensionCodec.getPolicies(in, version),
                        SettingsExtensionCodec.getReplicas(in, version),
                        SettingsExtensionCodec.getVectors(in, version),
                        SettingsExtensionCodec.getInsights(in, version)));
    }

    /** Appends a table's desired sinks; null means unspecified. */
    public static void putSinks(BinaryWriter out, List<StreamSink> sinksOrNull) {
        out.putBoolean(sinksOrNull != null);
        if (sinksOrNull != null) {
            out.putList(sinksOrNull, sink -> SinkCodec.put(out, sink));
        }
    }

    /** Reads what {@link #putSinks} wrote. */
    public static List<StreamSink> getSinks(BinaryReader in) {
        return in.getBoolean() ? IndexCodec.list(in, SinkCodec::get) : null;
    }

    /** Appends a change. */
    public static void putChange(BinaryWriter out, TableChange change) {
        int version = SettingsExtensionCodec.version(
                change.continuousBackups(), change.policy(), change.replica(), null, change.insights());
        out.putByte(version);
        putOptional(out, change.capacity().billingMode());
        IndexCodec.putThroughput(out, change.capacity().provisionedThroughput());
        IndexCodec.putThroughput(out, change.capacity().onDemandThroughput());
        IndexCodec.putThroughput(out, change.capacity().warmThroughput());
        out.putOptionalString(change.simple().tableClass());
        out.putBoolean(change.simple().deletionProtection() != null);
        if (change.simple().deletionProtection() != null) {
            out.putBoolean(change.simple().deletionProtection());
        }
        putTags(out, change.tags().added());
        out.putStrings(change.tags().removedKeys());
        putSpecification(out, change.stream());
        out.putList(change.indexes(), index -> IndexCodec.putIndexChange(out, index));
        IndexCodec.putAttributes(out, change.attributes());
        putTimeToLive(out, change.timeToLive());
        SettingsExtensionCodec.put(out, version, change.continuousBackups());
        SettingsExtensionCodec.put(out, version, change.policy());
        SettingsExtensionCodec.put(out, version, change.replica());
        SettingsExtensionCodec.put(out, change.insights());
    }

    /** Reads a change. */
    public static TableChange getChange(BinaryReader in) {
        int version = getVersion(in, SettingsExtensionCodec.INSIGHTS);
        return TableChange.builder()
                .billingMode(in.getBoolean() ? in.getCode(EnumCodes.BILLING_MODE) : null)
                .provisionedThroughput(IndexCodec.getThroughput(in))
                .onDemandThroughput(IndexCodec.getThroughput(in))
                .warmThroughput(IndexCodec.getThroughput(in))
                .simple(SimpleSettings.NONE
                        .withTableClass(in.getOptionalString())
                        .withDeletionProtection(in.getBoolean() ? in.getBoolean() : null))
                .tags(getTags(in))
                .removedTags(IndexCodec.list(in, BinaryReader::getString))
                .stream(getSpecification(in))
                .indexes(IndexCodec.list(in, IndexCodec::getIndexChange))
                .attributes(IndexCodec.getAttributes(in))
                .timeToLive(getTimeToLive(in))
                .continuousBackups(SettingsExtensionCodec.getBackups(in, version))
                .policy(SettingsExtensionCodec.getPolicyChange(in, version))
                .replica(SettingsExtensionCodec.getReplicaChange(in, version))
                .insights(SettingsExtensionCodec.getInsightsSetting(in, version))
                .build();
    }

    /** Appends the sweep settings. */
    public static void putSweeps(BinaryWriter out, SweepSettings sweeps) {
        out.putVarint(sweeps.rate()).putBoolean(sweeps.paused());
    }

    /** Reads the sweep settings. */
    public static SweepSettings getSweeps(BinaryReader in) {
        long rate = in.getVarint();
        if (rate < 1 || rate > SweepSettings.RATE_MAX) {
            throw new EncodingException("invalid sweep rate: " + rate);
        }
        return new SweepSettings((int) rate, in.getBoolean());
    }

    private static void putTags(BinaryWriter out, List<Tag> tags) {
        out.putVarint(tags.size());
        for (Tag tag : tags) {
            out.putString(tag.key()).putString(tag.value());
        }
    }

    private static List<Tag> getTags(BinaryReader in) {
        return IndexCodec.list(in, source -> new Tag(source.getString(), source.getString()));
    }

    private static void putOptional(BinaryWriter out, BillingMode modeOrNull) {
        out.putBoolean(modeOrNull != null);
        if (modeOrNull != null) {
            out.putCode(EnumCodes.BILLING_MODE, modeOrNull);
        }
    }

    private static int getVersion(BinaryReader in, int newest) {
        int version = in.getByte();
        if (version < VERSION || version > newest) {
            throw new EncodingException("table of unknown version " + version);
        }
        return version;
    }
}
