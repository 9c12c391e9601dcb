package dev.tepui.storage.model.encoding;

import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberListChange;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.Placement.Place;
import dev.tepui.storage.model.pool.Placement.PlannedSplit;
import java.util.List;
import java.util.Set;

/**
 * The binary format of a placement, in commands and in the store. On disk, never change:
 *
 * <pre>
 * members    zone/host,… as configured, string · Raft port varint
 * placement  version varint · members · cells varint · number of groups varint · (cell varint · from varint)*
 * history    groups at the beginning varint · number of splits varint · split* · planned 1 [· group 4 · first hash 2]
 * split      parent 4 · child 4 · first hash 2 · index varint · time varint
 * change     since varint · former members · waiting groups · moving groups
 * groups     number varint · group varint*
 * </pre>
 *
 * The history follows a placement only if a group has been split, a split is planned or the members are changing. A
 * change follows the history, and ends the input.
 */
public final class PlacementCodec {
    private PlacementCodec() {}

    /** Appends members. */
    public static BinaryWriter putMembers(BinaryWriter out, MemberList members) {
        return out.putString(members.text()).putVarint(members.raftPort());
    }

    /** Reads members. */
    public static MemberList getMembers(BinaryReader in) {
        try {
            return MemberList.parse(in.getString(), getNumber(in));
        } catch (IllegalArgumentException wrong) {
            throw new EncodingException("invalid member list: " + wrong.getMessage());
        }
    }

    /** Appends a placement. */
    public static void put(BinaryWriter out, Placement placement) {
        putMembers(out.putVarint(placement.version()), placement.members())
                .putVarint(placement.cells())
                .putList(
                        placement.places(), place -> out.putVarint(place.cell()).putVarint(place.from()));
    }

    /** Appends the split history of a placement, and its change of members. */
    public static void putHistory(BinaryWriter out, Placement placement) {
        putLayout(out, placement.layout());
        PlannedSplit planned = placement.planned();
        out.putBoolean(planned != null);
        if (planned != null) {
            out.putInt(planned.group()).putShort(planned.firstHash());
        }
        MemberListChange change = placement.change();
        if (change != null) {
            putMembers(out.putVarint(change.since()), change.former())
                    .putList(List.copyOf(change.waiting()), group -> out.putVarint(group))
                    .putList(List.copyOf(change.moving()), group -> out.putVarint(group));
        }
    }

    /** Appends a group layout. */
    public static BinaryWriter putLayout(BinaryWriter out, GroupLayout layout) {
        return putSplits(out.putVarint(layout.initial()), layout.splits());
    }

    /** Appends a list of splits. */
    public static BinaryWriter putSplits(BinaryWriter out, List<GroupLayout.Split> splits) {
        out.putList(
                splits,
                split -> out.putInt(split.parent())
                        .putInt(split.child())
                        .putShort(split.firstHash())
                        .putVarint(split.index())
                        .putVarint(split.atMillis()));
        return out;
    }

    /** Reads a list of splits. */
    public static List<GroupLayout.Split> getSplits(BinaryReader in) {
        return in.getList(each -> new GroupLayout.Split(
                each.getInt(), each.getInt(), each.getShort(), each.getVarint(), each.getVarint()));
    }

    /** Reads a placement. */
    public static Placement get(BinaryReader in) {
        long version = in.getVarint();
        MemberList members = getMembers(in);
        int cells = getNumber(in);
        return new Placement(version, members, cells, getPlaces(in));
    }

    private static List<Place> getPlaces(BinaryReader in) {
        return in.getList(each -> new Place(getNumber(each), getNumber(each)));
    }

    /** Reads a placement with its history. */
    public static Placement getWithHistory(BinaryReader in) {
        long version = in.getVarint();
        MemberList members = getMembers(in);
        int cells = getNumber(in);
        List<Place> places = getPlaces(in);
        GroupLayout layout = getLayout(in);
        PlannedSplit planned = in.getBoolean() ? new PlannedSplit(in.getInt(), in.getShort()) : null;
        MemberListChange change = in.remaining() == 0
                ? null
                : new MemberListChange(in.getVarint(), getMembers(in), getGroups(in), getGroups(in));
        return new Placement(version, members, cells, places, layout, planned, change);
    }

    private static Set<Integer> getGroups(BinaryReader in) {
        return Set.copyOf(in.getList(PlacementCodec::getNumber));
    }

    /** Reads a group layout. */
    public static GroupLayout getLayout(BinaryReader in) {
        int initial = getNumber(in);
        List<GroupLayout.Split> splits = getSplits(in);
        try {
            return GroupLayout.of(initial, splits);
        } catch (IllegalArgumentException impossible) {
            throw new EncodingException("invalid group layout: " + impossible.getMessage());
        }
    }

    /** Reads a number that {@code putVarint} has written. */
    public static int getNumber(BinaryReader in) {
        long number = in.getVarint();
        if (number < 0 || number > Integer.MAX_VALUE) {
            throw new EncodingException("number out of range: " + number);
        }
        return (int) number;
    }
}
