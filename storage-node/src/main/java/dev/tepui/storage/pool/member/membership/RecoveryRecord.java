package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import dev.tepui.storage.model.encoding.EncodingException;
import dev.tepui.storage.model.encoding.PlacementCodec;
import dev.tepui.storage.model.pool.RecoveryPlan;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file {@code recovery} of a data directory, which exists only after a forced recovery. On disk, never change:
 *
 * <pre>
 * version 01 · epoch varint · fenced 1 · pending 1 · has plan 1 [· plan] · CRC-32C 4
 * plan: number varint · host* · number varint · (group 4 · host)* · placement with its history
 * </pre>
 *
 * @param epoch the recovery epoch that the member's data belongs to
 * @param isFenced whether a later epoch has superseded the data; it is deleted at the next start
 * @param isPending whether the member has accepted the plan and not yet carried out all of it
 * @param plan null if the member did not take part in the forced recovery, or that has finished
 */
record RecoveryRecord(long epoch, boolean isFenced, boolean isPending, RecoveryPlan plan) {
    static final RecoveryRecord NONE = of(0);

    private static final int VERSION = 1;

    /** The record of a member that has nothing left to do for an epoch. */
    static RecoveryRecord of(long epoch) {
        return new RecoveryRecord(epoch, false, false, null);
    }

    static RecoveryRecord accepted(RecoveryPlan plan) {
        return new RecoveryRecord(plan.epoch(), false, true, plan);
    }

    RecoveryRecord carriedOut() {
        return new RecoveryRecord(epoch, false, false, plan);
    }

    RecoveryRecord fenced() {
        return new RecoveryRecord(epoch, true, false, null);
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter(512).putByte(VERSION).putVarint(epoch);
        out.putBoolean(isFenced).putBoolean(isPending).putBoolean(plan != null);
        if (plan != null) {
            out.putStrings(plan.members());
            out.putVarint(plan.survivors().size());
            plan.survivors().forEach((group, host) -> out.putInt(group).putString(host));
            PlacementCodec.put(out, plan.placement());
            PlacementCodec.putHistory(out, plan.placement());
        }
        return out.putChecksum().toByteArray();
    }

    /** Throws {@link DataDirectoryException} unless the bytes come from {@link #encode}. */
    static RecoveryRecord decode(byte[] bytes) {
        try {
            BinaryReader in = BinaryReader.ofChecksummed(bytes);
            int version = in.getByte();
            if (version != VERSION) {
                throw new EncodingException("it has the unknown version " + version);
            }
            long epoch = in.getVarint();
            return new RecoveryRecord(
                    epoch, in.getBoolean(), in.getBoolean(), in.getBoolean() ? getPlan(epoch, in) : null);
        } catch (EncodingException damaged) {
            throw new DataDirectoryException(
                    DataDirectoryException.Kind.DAMAGED,
                    "the file 'recovery' in the data directory cannot be read: " + damaged.getMessage());
        }
    }

    private static RecoveryPlan getPlan(long epoch, BinaryReader in) {
        return new RecoveryPlan(
                epoch, in.getList(BinaryReader::getString), getSurvivors(in), PlacementCodec.getWithHistory(in));
    }

    private static SortedMap<Integer, String> getSurvivors(BinaryReader in) {
        SortedMap<Integer, String> survivors = new TreeMap<>();
        in.getList(each -> Map.entry(each.getInt(), each.getString()))
                .forEach(entry -> survivors.put(entry.getKey(), entry.getValue()));
        return survivors;
    }
}
