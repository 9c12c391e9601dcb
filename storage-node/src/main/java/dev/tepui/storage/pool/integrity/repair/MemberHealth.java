package dev.tepui.storage.pool.integrity.repair;

import dev.tepui.storage.model.encoding.BinaryReader;
import dev.tepui.storage.model.encoding.BinaryWriter;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a member reports about its replicas.
 *
 * @param running the groups in which it votes now
 * @param intact those of them that have a complete state without known damage
 * @param isRepairing whether it may stop replicas for a repair soon, or is rebuilding them
 */
record MemberHealth(Set<Integer> running, Set<Integer> intact, boolean isRepairing) {

    static final MemberHealth UNAVAILABLE = new MemberHealth(Set.of(), Set.of(), false);

    byte[] encode() {
        BinaryWriter out = new BinaryWriter(64);
        return out.putList(new TreeSet<>(running), out::putInt)
                .putList(new TreeSet<>(intact), out::putInt)
                .putBoolean(isRepairing)
                .toByteArray();
    }

    static MemberHealth decode(byte[] bytes) {
        BinaryReader in = new BinaryReader(bytes);
        return new MemberHealth(
                Set.copyOf(in.getList(BinaryReader::getInt)),
                Set.copyOf(in.getList(BinaryReader::getInt)),
                in.getBoolean());
    }
}
