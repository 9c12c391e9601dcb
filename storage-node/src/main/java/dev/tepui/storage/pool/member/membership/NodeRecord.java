package dev.tepui.storage.pool.member.membership;

import dev.tepui.storage.group.store.FailureText;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * A node's persistent identity and group memberships. A node without a pool ID is not bootstrapped: it holds no data
 * and has never voted. Immutable.
 *
 * @param pool the name of the pool
 * @param node the name of the node
 * @param poolId the pool ID, or null before the bootstrap
 * @param origin how the node joined, or null before the bootstrap
 * @param bootstrap the groups that this node bootstrapped with others and whose configuration may not be in its log
 *     yet. Null in files of the first version, where it means the configured groups that are not joined
 * @param arriving the groups whose local replica started empty, to be added by the leader. It may enter the
 *     configuration at any time, before this node learns of it
 * @param joined the groups whose configuration includes this node and is in this node's log. From then on the log
 *     defines the members, and an empty log means data loss
 * @param groups the pool's initial group count; 0 while unknown
 */
public record NodeRecord(
        String pool,
        String node,
        String poolId,
        Origin origin,
        Set<Integer> bootstrap,
        Set<Integer> arriving,
        Set<Integer> joined,
        int groups) {
    /** How the node became a member. */
    public enum Origin {
        /** The node took part in the pool's bootstrap, so its replicas start with the initial members. */
        FORMED,
        /**
         * The node joined an existing pool with an empty directory, so its replicas wait for the leaders to add them.
         */
        REJOINED
    }

    /** The first word of the file, followed by the format version. On disk; never change it. */
    private static final String MAGIC = "tepui-node";

    private static final int FORMAT = 1;

    /** Copies the sets. */
    public NodeRecord {
        bootstrap = bootstrap == null ? null : Set.copyOf(bootstrap);
        arriving = Set.copyOf(arriving);
        joined = Set.copyOf(joined);
    }

    /** Returns the record of a node that is not bootstrapped. */
    static NodeRecord unformed(String pool, String node) {
        return new NodeRecord(pool, node, null, null, Set.of(), Set.of(), Set.of(), 0);
    }

    /** Returns whether the node belongs to a bootstrapped pool. */
    public boolean formed() {
        return poolId != null;
    }

    /** Whether the node is a member of a group, as far as it knows. */
    public boolean holds(int group) {
        return joined.contains(group) || bootstrap != null && bootstrap.contains(group);
    }

    /** Whether the node has, or may have, a replica of a group with a higher number. */
    boolean holdsAbove(int group) {
        return Stream.of(joined, bootstrap == null ? Set.<Integer>of() : bootstrap, arriving)
                .flatMap(Set::stream)
                .anyMatch(held -> held > group);
    }

    /**
     * Returns the groups whose local replica may have voted or acknowledged entries. Each must either run or be removed
     * properly.
     */
    public Set<Integer> replicas() {
        return with(with(joined, bootstrap == null ? Set.of() : bootstrap), arriving);
    }

    NodeRecord formedAs(String id, Origin how, Set<Integer> bootstrapped) {
        return new NodeRecord(pool, node, id, how, bootstrapped, Set.of(), Set.of(), groups);
    }

    /** Returns a copy with the pool's initial group count. */
    NodeRecord withGroups(int begun) {
        return new NodeRecord(pool, node, poolId, origin, bootstrap, arriving, joined, begun);
    }

    /** Completes a record of the first version with its bootstrapped groups. */
    NodeRecord withBootstrap(Set<Integer> bootstrapped) {
        return new NodeRecord(pool, node, poolId, origin, without(bootstrapped, joined), arriving, joined, groups);
    }

    /** Returns a copy with a replica that starts empty. */
    NodeRecord withArriving(int group) {
        return new NodeRecord(pool, node, poolId, origin, bootstrap, with(arriving, Set.of(group)), joined, groups);
    }

    NodeRecord withJoined(Set<Integer> others) {
        return new NodeRecord(
                pool,
                node,
                poolId,
                origin,
                without(bootstrap, others),
                without(arriving, others),
                with(joined, others),
                groups);
    }

    /** Returns a copy without a group that this node has left. */
    NodeRecord without(int group) {
        Set<Integer> left = Set.of(group);
        return new NodeRecord(
                pool,
                node,
                poolId,
                origin,
                without(bootstrap, left),
                without(arriving, left),
                without(joined, left),
                groups);
    }

    private static Set<Integer> with(Set<Integer> groups, Set<Integer> others) {
        Set<Integer> all = new TreeSet<>(groups);
        all.addAll(others);
        return all;
    }

    private static Set<Integer> without(Set<Integer> groups, Set<Integer> others) {
        Set<Integer> rest = new TreeSet<>(groups);
        rest.removeAll(others);
        return rest;
    }

    /**
     * Returns the text of the file:
     *
     * <pre>
     * tepui-node 1
     * pool default
     * node default-a-0
     * poolId 0c3a9d7e-…      (this and the next lines only after the bootstrap)
     * origin FORMED
     * founding 2             (not written by the first version)
     * arriving 3             (only when there are any)
     * joined -1,0,1
     * groups 3               (only when known; not written by earlier versions)
     * crc32c 1a2b3c4d        (of all bytes before this line)
     * </pre>
     */
    String encode() {
        StringBuilder text = new StringBuilder();
        text.append(MAGIC).append(' ').append(FORMAT).append('\n');
        text.append("pool ").append(pool).append('\n');
        text.append("node ").append(node).append('\n');
        if (formed()) {
            text.append("poolId ").append(poolId).append('\n');
            text.append("origin ").append(origin).append('\n');
            if (bootstrap != null) {
                text.append("founding ").append(list(bootstrap)).append('\n');
            }
            if (!arriving.isEmpty()) {
                text.append("arriving ").append(list(arriving)).append('\n');
            }
            text.append("joined ").append(list(joined)).append('\n');
            if (groups > 0) {
                text.append("groups ").append(groups).append('\n');
            }
        }
        return text + "crc32c " + checksum(text.toString()) + "\n";
    }

    private static String list(Set<Integer> groups) {
        return new TreeSet<>(groups).stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private static Set<Integer> groups(String list) {
        Set<Integer> groups = new TreeSet<>();
        for (String group : list.split(",")) {
            if (!group.isEmpty()) {
                groups.add(Integer.valueOf(group));
            }
        }
        return groups;
    }

    /** Parses the output of {@link #encode}. Throws {@link DataDirectoryException} for any other text. */
    static NodeRecord decode(String text) {
        String first = text.lines().findFirst().orElse("");
        if (!first.matches(MAGIC + " \\d+")) {
            throw damaged("it does not start with '" + MAGIC + "'");
        }
        String format = first.substring(MAGIC.length() + 1);
        if (!format.equals(String.valueOf(FORMAT))) {
            throw new DataDirectoryException(
                    DataDirectoryException.Kind.FOREIGN,
                    "the data directory has format " + format + ", but this release reads format " + FORMAT
                            + "; run the release that wrote it");
        }
        int end = text.lastIndexOf("crc32c ");
        if (end < 0 || !text.substring(end).equals("crc32c " + checksum(text.substring(0, end)) + "\n")) {
            throw damaged("its checksum is wrong");
        }
        Map<String, String> fields = new LinkedHashMap<>();
        text.substring(0, end).lines().skip(1).forEach(line -> {
            int space = line.indexOf(' ');
            fields.put(line.substring(0, Math.max(0, space)), line.substring(space + 1));
        });
        try {
            String id = fields.get("poolId");
            Origin origin = id == null ? null : Origin.valueOf(fields.get("origin"));
            String bootstrap = id == null ? "" : fields.get("founding");
            return new NodeRecord(
                    required(fields, "pool"),
                    required(fields, "node"),
                    id,
                    origin,
                    bootstrap == null ? null : groups(bootstrap),
                    groups(fields.getOrDefault("arriving", "")),
                    groups(fields.getOrDefault("joined", "")),
                    Integer.parseInt(fields.getOrDefault("groups", "0")));
        } catch (IllegalArgumentException | NullPointerException e) {
            throw damaged(FailureText.of(e));
        }
    }

    private static String required(Map<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the field " + name + " is missing");
        }
        return value;
    }

    private static DataDirectoryException damaged(String why) {
        return new DataDirectoryException(
                DataDirectoryException.Kind.DAMAGED, "the file 'node' in the data directory is damaged: " + why);
    }

    private static String checksum(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return "%08x".formatted(crc.getValue());
    }
}
