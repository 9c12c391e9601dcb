package dev.tepui.storage.pool.member.load;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.pool.GroupLoads;
import dev.tepui.storage.model.pool.LeaderOverrides;
import dev.tepui.storage.model.pool.LeaderOverrides.Shift;
import dev.tepui.storage.pool.member.message.MessageKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The wire format of the load reports that members send to the catalogue leader, and of its response. Members of
 * different versions exchange them, so only append fields; unknown trailing bytes are ignored. Shares are in
 * millionths.
 *
 * <pre>
 * report    36 · address of the member · disk varint · number varint · (group 4 · share varint)*
 * response  number varint · share varint* · number varint · full cell varint* · number varint ·
 *           (group 4 · cell varint · zone varint)*
 * </pre>
 */
final class LoadMessage {
    private static final double MILLION = 1e6;

    /**
     * The load of one member.
     *
     * @param member the member's address
     * @param diskShare the fraction of its volume in use
     * @param shares its CPU share per group
     */
    record Report(String member, double diskShare, Map<Integer, Double> shares) {
        byte[] encode() {
            BinaryWriter out = new BinaryWriter(64 + 8 * shares.size())
                    .putByte(MessageKind.LOAD_REPORT.code())
                    .putString(member)
                    .putVarint(Math.round(diskShare * MILLION))
                    .putVarint(shares.size());
            shares.forEach((group, share) -> out.putInt(group).putVarint(Math.round(share * MILLION)));
            return out.toByteArray();
        }

        static Report decode(byte[] message) {
            BinaryReader in = new BinaryReader(message, 1);
            String member = in.getString();
            double diskShare = in.getVarint() / MILLION;
            Map<Integer, Double> shares = new HashMap<>();
            for (int left = in.getLength(); left > 0; left--) {
                shares.put(in.getInt(), in.getVarint() / MILLION);
            }
            return new Report(member, diskShare, shares);
        }
    }

    /** The pool-wide group loads and leader overrides that all members follow. */
    record PoolLoad(GroupLoads loads, LeaderOverrides shifts) {
        /** The value before the first response. */
        static final PoolLoad NONE = new PoolLoad(GroupLoads.NONE, LeaderOverrides.NONE);

        byte[] encode() {
            BinaryWriter out = new BinaryWriter(64);
            out.putList(loads.shares(), share -> out.putVarint(Math.round(share * MILLION)));
            out.putList(loads.fullCells(), number -> out.putVarint(number));
            out.putVarint(shifts.shifts().size());
            shifts.shifts()
                    .forEach((group, shift) ->
                            out.putInt(group).putVarint(shift.cell()).putVarint(shift.zone()));
            return out.toByteArray();
        }

        static PoolLoad decode(byte[] response) {
            BinaryReader in = new BinaryReader(response);
            List<Double> shares = in.getList(one -> one.getVarint() / MILLION);
            Set<Integer> fullCells = new HashSet<>(in.getList(one -> (int) one.getVarint()));
            SortedMap<Integer, Shift> shifts = new TreeMap<>();
            for (int left = in.getLength(); left > 0; left--) {
                shifts.put(in.getInt(), new Shift((int) in.getVarint(), (int) in.getVarint()));
            }
            return new PoolLoad(new GroupLoads(shares, fullCells), new LeaderOverrides(shifts));
        }
    }

    private LoadMessage() {}
}
