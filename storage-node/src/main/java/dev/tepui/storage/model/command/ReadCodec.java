package dev.tepui.storage.model.command;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.ChangeCodec;
import dev.tepui.storage.model.encoding.ExpiryCodec;
import dev.tepui.storage.model.encoding.MigrationCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.load.LoadedRanges;

/**
 * The binary format of the reads and replies that nodes exchange. Decoding is as strict as in {@link CommandCodec}.
 *
 * <pre>
 * read        01 · {@link ReadKind} · fields
 * read reply  01 · {@link ReadReplyKind} · fields
 * </pre>
 *
 * Fields are in the order of the record components. Never change; a new layout needs a new kind or version.
 */
public final class ReadCodec {
    private static final int VERSION = 1;

    private static final CodeTable<Read.Direction> DIRECTIONS =
            CodeTable.of(Read.Direction.class, constant -> switch (constant) {
                case FORWARD -> 0;
                case BACKWARD -> 1;
            });

    private ReadCodec() {}

    /** Encodes a read. */
    public static byte[] encode(Read read) {
        BinaryWriter out = new BinaryWriter(64).putByte(VERSION);
        switch (read) {
            case Read.GetItem(var key) -> ItemCommandCodec.putKey(ReadKind.GET_ITEM.put(out), key);
            case Read.GetItems(var keys) -> ItemCommandCodec.putKeys(ReadKind.GET_ITEMS.put(out), keys);
            case Read.GetUnchanged(var keys, var sinceIndex) ->
                ItemCommandCodec.putKeys(ReadKind.GET_UNCHANGED.put(out), keys).putVarint(sinceIndex);
            case Read.TryToken(var token, var group) ->
                TransactionCodec.putToken(ReadKind.TRY_TOKEN.put(out), token).putInt(group);
            case Read.TryTransaction(var transaction, var actions) ->
                TransactionCodec.putPart(ReadKind.TRY_TRANSACTION.put(out), transaction, actions);
            case Read.GetTransactions(var most) ->
                ReadKind.GET_TRANSACTIONS.put(out).putVarint(most);
            case Read.GetRange range -> putRange(ReadKind.GET_RANGE.put(out), range);
            case Read.CopyRange(var range) -> putRange(ReadKind.COPY_RANGE.put(out), range);
            case Read.GetInventory() -> ReadKind.GET_INVENTORY.put(out);
            case Read.GetStatistics(var table) ->
                ReadKind.GET_STATISTICS.put(out).putInt(table);
            case Read.GetChanges(var table, var after, var maxChanges, var maxBytes) -> {
                ChangeCodec.putPosition(ReadKind.GET_CHANGES.put(out).putInt(table), after);
                out.putVarint(maxChanges).putVarint(maxBytes);
            }
            case Read.GetChargedBytes(var table) ->
                ReadKind.GET_CHARGED_BYTES.put(out).putInt(table);
            case Read.GetCaptures(var table) -> ReadKind.GET_CAPTURES.put(out).putInt(table);
            case Read.GetExpired(var table, var fromSeconds, var nowSeconds, var maxItems) ->
                ReadKind.GET_EXPIRED
                        .put(out)
                        .putInt(table)
                        .putVarint(fromSeconds)
                        .putVarint(nowSeconds)
                        .putVarint(maxItems);
            case Read.GetLoaded(var number) -> ReadKind.GET_LOADED.put(out).putInt(number);
            case Read.GetTime(var preparedMax) -> ReadKind.GET_TIME.put(out).putVarint(preparedMax);
            case Read.GetArchives(var table) -> ReadKind.GET_ARCHIVES.put(out).putInt(table);
            case Read.GetVersions(var table, var places, var maxBytes) -> {
                CommandCodec.putAll(ReadKind.GET_VERSIONS.put(out).putInt(table), places);
                out.putVarint(maxBytes);
            }
            case Read.GetPlaces(var table, var after, var maxPlaces) ->
                ReadKind.GET_PLACES
                        .put(out)
                        .putInt(table)
                        .putBytes(after.array())
                        .putVarint(maxPlaces);
            case Read.GetPlacesWithDigests(var table, var after, var maxPlaces, var maxBytes) ->
                ReadKind.GET_PLACES_WITH_DIGESTS
                        .put(out)
                        .putInt(table)
                        .putBytes(after.array())
                        .putVarint(maxPlaces)
                        .putVarint(maxBytes);
            case Read.GetDigests(var table, var places) ->
                CommandCodec.putAll(ReadKind.GET_DIGESTS.put(out).putInt(table), places);
            case Read.OfMigration ofMigration -> MigrationCommandCodec.put(out, ofMigration);
            case Read.SearchVectors search -> SearchCodec.put(ReadKind.SEARCH_VECTORS.put(out), search);
        }
        return out.toByteArray();
    }

    /** The inverse of {@link #encode(Read)}. */
    public static Read decodeRead(byte[] bytes) {
        BinaryReader in = CommandCodec.open(bytes, "read");
        Read read = switch (ReadKind.get(in)) {
            case GET_ITEM -> new Read.GetItem(ItemCommandCodec.getKey(in));
            case GET_ITEMS -> new Read.GetItems(in.getList(ItemCommandCodec::getKey));
            case GET_UNCHANGED -> new Read.GetUnchanged(in.getList(ItemCommandCodec::getKey), in.getVarint());
            case GET_TRANSACTIONS -> new Read.GetTransactions(CommandCodec.getCount(in));
            case TRY_TRANSACTION ->
                new Read.TryTransaction(TransactionCodec.getTransaction(in), ItemCommandCodec.getAll(in));
            case TRY_TOKEN -> new Read.TryToken(TransactionCodec.getToken(in), in.getInt());
            case GET_RANGE -> getRange(in);
            case COPY_RANGE -> new Read.CopyRange(getRange(in));
            case GET_INVENTORY -> new Read.GetInventory();
            case GET_STATISTICS -> new Read.GetStatistics(in.getInt());
            case GET_CHANGES ->
                new Read.GetChanges(
                        in.getInt(), ChangeCodec.getPosition(in), CommandCodec.getCount(in), CommandCodec.getCount(in));
            case GET_CHARGED_BYTES -> new Read.GetChargedBytes(in.getInt());
            case GET_CAPTURES -> new Read.GetCaptures(in.getInt());
            case GET_EXPIRED ->
                new Read.GetExpired(in.getInt(), in.getVarint(), in.getVarint(), CommandCodec.getCount(in));
            case GET_LOADED -> new Read.GetLoaded(in.getInt());
            case GET_TIME -> new Read.GetTime(CommandCodec.getCount(in));
            case GET_ARCHIVES -> new Read.GetArchives(in.getInt());
            case GET_VERSIONS -> new Read.GetVersions(in.getInt(), CommandCodec.getAll(in), CommandCodec.getCount(in));
            case GET_PLACES -> new Read.GetPlaces(in.getInt(), new Bytes(in.getBytes()), CommandCodec.getCount(in));
            case GET_PLACES_WITH_DIGESTS ->
                new Read.GetPlacesWithDigests(
                        in.getInt(), new Bytes(in.getBytes()), CommandCodec.getCount(in), CommandCodec.getCount(in));
            case GET_DIGESTS -> new Read.GetDigests(in.getInt(), CommandCodec.getAll(in));
            case GET_MIGRATION_CHECKPOINT -> new Read.GetMigrationCheckpoint(in.getInt(), in.getBoolean());
            case GET_MARKED_ITEMS -> new Read.GetMarkedItems(in.getInt(), new Bytes(in.getBytes()), in.getOptional());
            case GET_MIGRATION_STATE -> new Read.GetMigrationState(in.getInt(), in.getOptionalString());
            case SEARCH_VECTORS -> SearchCodec.getSearch(in);
        };
        in.expectEnd();
        return read;
    }

    private static void putRange(BinaryWriter out, Read.GetRange range) {
        out.putInt(range.table()).putBytes(range.from().array());
        out.putOptional(range.to());
        out.putCode(DIRECTIONS, range.direction()).putVarint(range.maxItems()).putVarint(range.maxBytes());
    }

    private static Read.GetRange getRange(BinaryReader in) {
        return new Read.GetRange(
                in.getInt(),
                new Bytes(in.getBytes()),
                in.getOptional(),
                in.getCode(DIRECTIONS),
                CommandCodec.getCount(in),
                CommandCodec.getCount(in));
    }

    /** Encodes the reply to a read. */
    public static byte[] encode(ReadReply reply) {
        BinaryWriter out = new BinaryWriter(payloadBytes(reply) + 32).putByte(VERSION);
        switch (reply) {
            case ReadReply.ItemIs(var item) -> ReadReplyKind.ITEM_IS.put(out).putOptional(item);
            case ReadReply.Page(var items, var lastKey, var scannedBytes) -> {
                CommandCodec.putAll(ReadReplyKind.PAGE.put(out), items);
                out.putOptional(lastKey);
                out.putVarint(scannedBytes);
            }
            case ReadReply.InventoryIs inventory ->
                RecoveryCodec.putInventory(ReadReplyKind.INVENTORY_IS.put(out), inventory);
            case ReadReply.StatisticsAre(var itemCount, var sizeBytes) ->
                ReadReplyKind.STATISTICS_ARE.put(out).putVarint(itemCount).putVarint(sizeBytes);
            case ReadReply.NoSuchTable() -> ReadReplyKind.NO_SUCH_TABLE.put(out);
            case ReadReply.Moved(var group) -> ReadReplyKind.MOVED.put(out).putInt(group);
            case ReadReply.ChangesAre(var changes, var upTo, var captures, var splitAt) -> {
                if (splitAt > 0) {
                    ReadReplyKind.CHANGES_AFTER_SPLIT.put(out).putVarint(splitAt);
                } else {
                    ReadReplyKind.CHANGES_ARE.put(out);
                }
                out.putList(changes, change -> ChangeCodec.put(out, change));
                ChangeCodec.putPosition(out, upTo);
                ChangeCodec.putCaptures(out, captures);
            }
            case ReadReply.CapturesAre(var captures, var appliedIndex) -> {
                ChangeCodec.putCaptures(ReadReplyKind.CAPTURES_ARE.put(out), captures);
                out.putVarint(appliedIndex);
            }
            case ReadReply.ExpiredAre(var state, var positions, var oldestSeconds) -> {
                ExpiryCodec.put(ReadReplyKind.EXPIRED_ARE.put(out), state);
                CommandCodec.putAll(out, positions);
                out.putVarint(oldestSeconds);
            }
            case ReadReply.ItemsAre items -> TransactionCodec.putItems(ReadReplyKind.ITEMS_ARE.put(out), items);
            case ReadReply.UnchangedAre(var unchanged) ->
                TransactionCodec.putFlags(ReadReplyKind.UNCHANGED_ARE.put(out), unchanged);
            case ReadReply.TokenIs(var use) -> {
                ReadReplyKind.TOKEN_IS.put(out).putBoolean(use != null);
                if (use != null) {
                    TransactionCodec.putUsedToken(out, use);
                }
            }
            case ReadReply.TokenTried(var groups) -> {
                ReadReplyKind.TOKEN_TRIED.put(out).putList(groups, out::putInt);
            }
            case ReadReply.Tried(var outcome) -> ReadReplyKind.TRIED.put(out).putBytes(CommandCodec.encode(outcome));
            case ReadReply.TransactionsAre transactions -> {
                ReadReplyKind kind = TransactionCodec.isMarked(transactions)
                        ? ReadReplyKind.TRANSACTIONS_WITH_TIMES
                        : ReadReplyKind.TRANSACTIONS_ARE;
                TransactionCodec.putTransactions(kind.put(out), transactions);
            }
            case ReadReply.LoadedAre(var loaded) -> loaded.put(ReadReplyKind.LOADED_ARE.put(out));
            case ReadReply.TimeIs time -> ArchiveCommandCodec.put(ReadReplyKind.TIME_IS.put(out), time);
            case ReadReply.ArchivesAre archives ->
                ArchiveCommandCodec.put(ReadReplyKind.ARCHIVES_ARE.put(out), archives);
            case ReadReply.VersionsAre versions -> RegionsCodec.put(ReadReplyKind.VERSIONS_ARE.put(out), versions);
            case ReadReply.PlacesAre places -> RegionsCodec.putPlaces(out, places);
            case ReadReply.VectorsAre found -> SearchCodec.put(ReadReplyKind.VECTORS_ARE.put(out), found);
            case ReadReply.MigrationCheckpointIs(var checkpoint) ->
                MigrationCodec.put(ReadReplyKind.MIGRATION_CHECKPOINT_IS.put(out), checkpoint);
            case ReadReply.MigrationStateIs state -> MigrationCommandCodec.put(out, state);
            case ReadReply.VectorsDoNotFit() -> ReadReplyKind.VECTORS_DO_NOT_FIT.put(out);
        }
        return out.toByteArray();
    }

    /** The inverse of {@link #encode(ReadReply)}. */
    public static ReadReply decodeReadReply(byte[] bytes) {
        BinaryReader in = CommandCodec.open(bytes, "read reply");
        ReadReplyKind kind = ReadReplyKind.get(in);
        ReadReply reply = switch (kind) {
            case ITEM_IS -> new ReadReply.ItemIs(in.getOptional());
            case PAGE -> new ReadReply.Page(CommandCodec.getAll(in), in.getOptional(), in.getVarint());
            case INVENTORY_IS -> RecoveryCodec.getInventory(in);
            case STATISTICS_ARE -> new ReadReply.StatisticsAre(in.getVarint(), in.getVarint());
            case NO_SUCH_TABLE -> new ReadReply.NoSuchTable();
            case CHANGES_ARE, CHANGES_AFTER_SPLIT -> {
                long splitAt = kind == ReadReplyKind.CHANGES_ARE ? 0 : in.getVarint();
                yield new ReadReply.ChangesAre(
                        in.getList(ChangeCodec::get),
                        ChangeCodec.getPosition(in),
                        ChangeCodec.getCaptures(in),
                        splitAt);
            }
            case CAPTURES_ARE -> new ReadReply.CapturesAre(ChangeCodec.getCaptures(in), in.getVarint());
            case EXPIRED_ARE -> new ReadReply.ExpiredAre(ExpiryCodec.get(in), CommandCodec.getAll(in), in.getVarint());
            case ITEMS_ARE -> TransactionCodec.getItems(in);
            case UNCHANGED_ARE -> new ReadReply.UnchangedAre(in.getList(BinaryReader::getBoolean));
            case TRANSACTIONS_ARE, TRANSACTIONS_WITH_TIMES ->
                TransactionCodec.getTransactions(in, kind == ReadReplyKind.TRANSACTIONS_WITH_TIMES);
            case TOKEN_TRIED -> new ReadReply.TokenTried(in.getList(BinaryReader::getInt));
            case TRIED -> new ReadReply.Tried(CommandCodec.decodeReply(in.getBytes()));
            case TOKEN_IS -> new ReadReply.TokenIs(in.getBoolean() ? TransactionCodec.getUsedToken(in) : null);
            case LOADED_ARE -> new ReadReply.LoadedAre(LoadedRanges.get(in));
            case TIME_IS -> ArchiveCommandCodec.getTime(in);
            case ARCHIVES_ARE -> ArchiveCommandCodec.getArchives(in);
            case VERSIONS_ARE -> RegionsCodec.getVersions(in);
            case PLACES_ARE -> RegionsCodec.getPlaces(in, false);
            case PLACES_WITH_DIGESTS -> RegionsCodec.getPlaces(in, true);
            case VECTORS_ARE -> SearchCodec.getFound(in);
            case VECTORS_DO_NOT_FIT -> new ReadReply.VectorsDoNotFit();
            case MIGRATION_CHECKPOINT_IS -> new ReadReply.MigrationCheckpointIs(MigrationCodec.getCheckpoint(in));
            case MIGRATION_STATE_IS -> MigrationCommandCodec.getState(in);
            case MOVED -> new ReadReply.Moved(in.getInt());
        };
        in.expectEnd();
        return reply;
    }

    private static int payloadBytes(ReadReply reply) {
        return switch (reply) {
            case ReadReply.ItemIs(var item) -> item == null ? 0 : item.array().length;
            case ReadReply.Page page ->
                page.items().stream().mapToInt(item -> item.array().length + 4).sum() + 64;
            case ReadReply.ItemsAre items ->
                items.items().stream()
                                .mapToInt(item -> item == null ? 0 : item.array().length + 4)
                                .sum()
                        + 64;
            case ReadReply.VersionsAre are -> RegionsCodec.payloadBytes(are.versions());
            case ReadReply.VectorsAre found -> SearchCodec.payloadBytes(found);
            default -> 32;
        };
    }
}
