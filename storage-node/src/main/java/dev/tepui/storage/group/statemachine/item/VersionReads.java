package dev.tepui.storage.group.statemachine.item;

import dev.tepui.storage.group.statemachine.state.Shard;
import dev.tepui.storage.group.statemachine.state.TableStatistics;
import dev.tepui.storage.group.store.Cursor;
import dev.tepui.storage.group.store.Family;
import dev.tepui.storage.group.store.ReadView;
import dev.tepui.storage.model.command.ItemKey;
import dev.tepui.storage.model.command.Read;
import dev.tepui.storage.model.command.ReadReply;
import dev.tepui.storage.model.command.ReadReply.StampedPlace;
import dev.tepui.storage.model.encoding.KeyCodec;
import dev.tepui.storage.model.encoding.StoreLayout;
import dev.tepui.storage.model.encoding.VersionTimestampCodec;
import dev.tepui.storage.model.item.Bytes;
import dev.tepui.storage.model.region.ContentDigest;
import dev.tepui.storage.model.region.RegionalItem;
import dev.tepui.storage.model.region.VersionTimestamp;
import dev.tepui.storage.model.region.VersioningSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Reads a group's item versions and version timestamps from an unchanging view, for global tables.
 *
 * @param hashes the hash range that the group owns
 */
public record VersionReads(Shard shard, KeyCodec.Range hashes, ItemLocks locks) {
    public ReadReply of(Read.GetVersions wanted, ReadView view) {
        TableStatistics statistics = TableStatistics.of(view, shard.group(), wanted.table());
        if (statistics.dropped()) {
            return new ReadReply.NoSuchTable();
        }
        VersionTimestamps stamps = new VersionTimestamps(statistics.stamping());
        List<RegionalItem> versions = new ArrayList<>();
        List<Boolean> locked = new ArrayList<>();
        long bytes = 0;
        for (Bytes place : wanted.places()) {
            ItemKey key = ItemKey.at(wanted.table(), place);
            byte[] item = view.get(Family.ITEMS, StoreLayout.itemAt(wanted.table(), place));
            VersionTimestamp stamp = stamps.of(view::get, key);
            versions.add(
                    stamp == null ? null : new RegionalItem(key.key(), item == null ? null : new Bytes(item), stamp));
            locked.add(locks.isLocked(view::get, key));
            bytes += item == null ? 0 : item.length;
            if (bytes >= wanted.maxBytes()) {
                break;
            }
        }
        return new ReadReply.VersionsAre(versions, locked);
    }

    public ReadReply digests(Read.GetDigests wanted, ReadView view) {
        TableStatistics statistics = TableStatistics.of(view, shard.group(), wanted.table());
        if (statistics.dropped()) {
            return new ReadReply.NoSuchTable();
        }
        VersionTimestamps stamps = new VersionTimestamps(statistics.stamping());
        ContentDigest digest = new ContentDigest();
        List<StampedPlace> places = new ArrayList<>();
        for (Bytes place : wanted.places()) {
            byte[] item = view.get(Family.ITEMS, StoreLayout.itemAt(wanted.table(), place));
            VersionTimestampCodec.Stored stored = stamps.stored(view::get, ItemKey.at(wanted.table(), place));
            if (item != null || stored != null) {
                places.add(at(place, stored, digest.of(item)));
            }
        }
        return new ReadReply.PlacesAre(places, null);
    }

    public ReadReply places(Read.GetPlaces wanted, ReadView view) {
        return places(wanted, null, Integer.MAX_VALUE, view);
    }

    public ReadReply places(Read.GetPlacesWithDigests wanted, ReadView view) {
        Read.GetPlaces places = new Read.GetPlaces(wanted.table(), wanted.after(), wanted.maxPlaces());
        return places(places, new ContentDigest(), wanted.maxBytes(), view);
    }

    /** Reads the items themselves only for their digests, and then stops when it has read {@code maxBytes}. */
    private ReadReply places(Read.GetPlaces wanted, ContentDigest digestOrNull, int maxBytes, ReadView view) {
        TableStatistics statistics = TableStatistics.of(view, shard.group(), wanted.table());
        if (statistics.dropped()) {
            return new ReadReply.NoSuchTable();
        }
        List<StampedPlace> places = new ArrayList<>();
        KeyCodec.Range range = hashes.after(wanted.after());
        if (range.isEmpty()) {
            return new ReadReply.PlacesAre(places, null);
        }
        VersioningSettings stamping = statistics.stamping();
        try (Cursor items = scan(view, wanted.table(), range);
                Cursor stamps = stamping == null ? null : scan(view, stamping.number(), range)) {
            Bytes item = next(items);
            Bytes stamp = next(stamps);
            long bytes = 0;
            while (item != null || stamp != null) {
                int order = item == null ? 1 : stamp == null ? -1 : item.compareTo(stamp);
                byte[] content = order <= 0 && digestOrNull != null ? items.value() : null;
                long digest = content == null ? ContentDigest.NONE : digestOrNull.of(content);
                bytes += content == null ? 0 : content.length;
                places.add(
                        order < 0
                                ? at(item, null, digest)
                                : at(stamp, VersionTimestampCodec.decode(stamps.value()), digest));
                if (places.size() >= wanted.maxPlaces() || bytes >= maxBytes) {
                    return new ReadReply.PlacesAre(places, places.getLast().place());
                }
                item = order <= 0 ? next(items) : item;
                stamp = order >= 0 ? next(stamps) : stamp;
            }
        }
        return new ReadReply.PlacesAre(places, null);
    }

    private static StampedPlace at(Bytes place, VersionTimestampCodec.Stored storedOrNull, long digest) {
        return storedOrNull == null
                ? new StampedPlace(place, VersionTimestamp.FIRST, 0, digest)
                : new StampedPlace(place, storedOrNull.stamp(), storedOrNull.deletedMillis(), digest);
    }

    private static Cursor scan(ReadView view, int number, KeyCodec.Range range) {
        return view.scan(
                Family.ITEMS, StoreLayout.itemAt(number, range.from()), StoreLayout.itemAt(number, range.to()), true);
    }

    private static Bytes next(Cursor cursorOrNull) {
        if (cursorOrNull == null || !cursorOrNull.next()) {
            return null;
        }
        byte[] key = cursorOrNull.key();
        return new Bytes(Arrays.copyOfRange(key, StoreLayout.TABLE_BYTES, key.length));
    }
}
