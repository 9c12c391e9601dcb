package dev.tepui.storage.node;

import dev.tepui.storage.model.item.ItemSize;
import dev.tepui.storage.model.migration.AllowedSources;
import dev.tepui.storage.model.policy.PolicyException;
import dev.tepui.storage.model.pool.GroupLayout;
import dev.tepui.storage.model.pool.MemberList;
import dev.tepui.storage.model.pool.MemberList.Member;
import dev.tepui.storage.model.pool.Placement;
import dev.tepui.storage.model.pool.RecoveryEpoch;
import dev.tepui.storage.node.egress.Egress;
import dev.tepui.storage.node.egress.ProxyRule;
import dev.tepui.storage.pool.request.protection.Disk;
import dev.tepui.storage.wire.http.AllowedOrigins;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A node's configuration, read only from the {@code TEPUI_…} environment variables listed below.
 * docs/reference/environment.md describes them for administrators.
 *
 * @param pool TEPUI_POOL: the pool's name, default {@code default}
 * @param region TEPUI_REGION: the AWS region in ARNs, default {@code us-east-1}
 * @param node TEPUI_NODE: the name of this node (the pod), default the zone followed by {@code -0}
 * @param self this node as a member: TEPUI_ZONE and TEPUI_HOST (default TEPUI_ADDRESS)
 * @param address TEPUI_ADDRESS: this node's address, default 127.0.0.1
 * @param listenAddress the address that the API and admin ports bind
 * @param members TEPUI_MEMBERS: all members as {@code zone/host}, default this node alone
 * @param nextMembers TEPUI_NEXT_MEMBERS: the members to which the pool is changing, default {@code members}
 * @param groups TEPUI_GROUPS: the number of replication groups at bootstrap, default 1
 * @param recoveryEpoch TEPUI_RECOVERY_EPOCH: a member whose data is from an earlier epoch starts fenced, default 0
 * @param recoveryPoolId TEPUI_RECOVERY_POOL_ID: the ID of the pool to which that epoch applies; null for any pool
 * @param dataDirectory TEPUI_DATA_DIR, default {@code /var/lib/tepui}
 * @param ports TEPUI_PORT_API, TEPUI_PORT_RAFT, TEPUI_PORT_ADMIN, TEPUI_PORT_LAMBDA
 * @param adminTokenFile TEPUI_ADMIN_TOKEN_FILE: null if the admin API needs no token
 * @param accessFile TEPUI_ACCESS_FILE: the client credentials, see {@link AccessFile}; null disables access control
 * @param origins TEPUI_ALLOWED_ORIGINS: the web pages that may use the API without authentication, default loopback
 * @param credentialsFile TEPUI_CREDENTIALS_FILE: the credentials for external systems, default {@code credentials.json}
 *     next to the access file; null if there are none
 * @param encryption the pool's keys
 * @param tls the certificates, and the ports that need them
 * @param accelerator the port for DAX clients
 * @param regions the endpoint for other regions, and the settings to authenticate them
 * @param provisioningUrl TEPUI_PROVISIONING_URL: null if the node's own catalogue creates tables
 * @param autoBootstrap TEPUI_FORM: {@code auto} (the default for a single member) or {@code operator}
 * @param memoryBytes TEPUI_MEMORY_BYTES: the total memory limit of the process, default 1 GiB
 * @param vectorMemoryPercent TEPUI_VECTOR_MEMORY_PERCENT: the share of that memory for vectors, 0 to 60, default 5
 * @param collectionMaxBytes TEPUI_ITEM_COLLECTION_MAX_BYTES: the maximum total size of the items of one partition key
 *     in tables with local secondary indexes, default 10 GiB as in DynamoDB; must be equal on all nodes
 * @param streamRetentionMillis TEPUI_STREAM_RETENTION_SECONDS: the retention period of stream records, default one day
 *     as in DynamoDB; must be equal on all nodes
 * @param diskReserveBytes TEPUI_DISK_RESERVE_BYTES: the free space below which the data volume counts as almost full,
 *     default {@link Disk#AUTOMATIC_RESERVE}; 0 for never
 * @param warmUpMillis TEPUI_WARM_UP_SECONDS: how long a starting node runs its request paths, default 2, or 0 on a
 *     loopback address
 * @param stopDelayMillis TEPUI_STOP_DELAY_SECONDS: how long a stopping node still accepts new connections, default 5,
 *     or 0 on a loopback address
 * @param objectStore TEPUI_OBJECT_STORE and the variables with that prefix
 * @param egress TEPUI_PROXY, TEPUI_NO_PROXY and TEPUI_CA_FILE
 * @param archiveMillis TEPUI_ARCHIVE_SECONDS: the interval at which changes are copied to the object store, default 60
 * @param archiveBacklogBytes TEPUI_ARCHIVE_BACKLOG_BYTES: the maximum space on the data volume for changes that are not
 *     yet archived, default 0, which means a tenth of the volume
 * @param verificationMillis TEPUI_VERIFICATION_INTERVAL_HOURS: the time within which all data is verified, default 168
 * @param migrationSources TEPUI_ALLOWED_MIGRATION_SOURCES: what migrations may use the pod's identity for, default none
 */
public record Configuration(
        String pool,
        String region,
        String node,
        Member self,
        String address,
        String listenAddress,
        MemberList members,
        MemberList nextMembers,
        int groups,
        long recoveryEpoch,
        String recoveryPoolId,
        Path dataDirectory,
        Ports ports,
        Path adminTokenFile,
        Path accessFile,
        AllowedOrigins origins,
        Path credentialsFile,
        EncryptionSettings encryption,
        TlsSettings tls,
        AcceleratorSettings accelerator,
        RegionSettings regions,
        URI provisioningUrl,
        boolean autoBootstrap,
        long memoryBytes,
        int vectorMemoryPercent,
        long collectionMaxBytes,
        long streamRetentionMillis,
        long diskReserveBytes,
        long warmUpMillis,
        long stopDelayMillis,
        ObjectStoreSettings objectStore,
        Egress egress,
        long archiveMillis,
        long archiveBacklogBytes,
        long verificationMillis,
        AllowedSources migrationSources,
        DiagnosticsSettings diagnostics) {

    /** TCP ports. {@code raft}, {@code admin} and {@code lambda} are 0 if the port is not served. */
    public record Ports(int api, int raft, int admin, int lambda) {}

    /** Thrown if the environment is not a valid configuration. The message lists every problem. */
    public static final class InvalidException extends RuntimeException {
        InvalidException(List<String> problems) {
            super(String.join("; ", problems));
        }
    }

    private static final long MEMORY_MIN_BYTES = 512L << 20;

    /** Long enough for an endpoint removal to reach every Kubernetes node. */
    private static final long STOP_DELAY_SECONDS = 5;

    /** Reads the environment; throws {@link InvalidException} with all problems at once. */
    public static Configuration from(Map<String, String> environment) {
        return from(new Reader(environment));
    }

    /**
     * Reads the settings of the standalone server, for which a client port may be 0 to select a free one. It has no
     * Raft port and no admin port, so the member address in its data never changes. It binds exactly the given address.
     */
    public static Configuration standalone(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("TEPUI_HOST", "127.0.0.1", "TEPUI_PORT_RAFT", "0", "TEPUI_PORT_ADMIN", "0"));
        return from(new Reader(all, 0), UnaryOperator.identity());
    }

    /** Loads a file that the configuration names; throws {@link InvalidException} if the loader rejects it. */
    static <T> T load(Supplier<T> loader) {
        try {
            return loader.get();
        } catch (IllegalArgumentException unusable) {
            throw new InvalidException(List.of(unusable.getMessage()));
        }
    }

    /**
     * A pod binds all addresses, because {@code kubectl port-forward} connects to the loopback address and a Service
     * may use the pod's second address. A node on a loopback address shares the machine with others.
     */
    static Configuration from(Reader read) {
        return from(read, address -> isLoopback(address) ? address : "0.0.0.0");
    }

    private static Configuration from(Reader read, UnaryOperator<String> listenAddress) {
        // Only validated here: logback.xml applies it before the configuration is read.
        read.choice("TEPUI_LOG_FORMAT", "text", "text", "json");
        String zone = read.text("TEPUI_ZONE", "a");
        String address = read.text("TEPUI_ADDRESS", "127.0.0.1");
        String host = read.text("TEPUI_HOST", address);
        Ports ports = new Ports(
                read.port("TEPUI_PORT_API", 8000),
                read.port("TEPUI_PORT_RAFT", 8010),
                read.port("TEPUI_PORT_ADMIN", 8020),
                (int) read.number("TEPUI_PORT_LAMBDA", defaultLambdaPort(read, address), 0, 65_535));
        MemberList members = read.members("TEPUI_MEMBERS", zone + "/" + host, ports.raft());
        MemberList next = members == null ? null : read.members("TEPUI_NEXT_MEMBERS", members.text(), ports.raft());
        Member self = next == null ? null : self(read, members.byHost(host).isPresent() ? members : next, zone, host);
        boolean alone = members != null && members.members().size() == 1;
        boolean auto = read.choice("TEPUI_FORM", alone ? "auto" : "operator", "auto", "operator")
                .equals("auto");
        if (auto && members != null && !alone) {
            read.problem("TEPUI_FORM=auto requires a pool with one member; use TEPUI_FORM=operator");
        }
        String region = read.text("TEPUI_REGION", "us-east-1");
        Configuration configuration = new Configuration(
                read.text("TEPUI_POOL", "default"),
                region,
                read.text("TEPUI_NODE", zone + "-0"),
                self,
                address,
                listenAddress.apply(address),
                members,
                next,
                (int) read.number("TEPUI_GROUPS", 1, 1, GroupLayout.GROUPS_MAX),
                read.number("TEPUI_RECOVERY_EPOCH", 0, 0, RecoveryEpoch.MAX),
                read.text("TEPUI_RECOVERY_POOL_ID", null),
                Path.of(read.text("TEPUI_DATA_DIR", "/var/lib/tepui")),
                ports,
                read.path("TEPUI_ADMIN_TOKEN_FILE"),
                read.path("TEPUI_ACCESS_FILE"),
                origins(read),
                credentialsFile(read),
                EncryptionSettings.from(read),
                TlsSettings.from(read),
                AcceleratorSettings.from(read),
                RegionSettings.from(read),
                read.url("TEPUI_PROVISIONING_URL", "http", "https"),
                auto,
                read.number("TEPUI_MEMORY_BYTES", 1L << 30, MEMORY_MIN_BYTES, 1L << 44),
                (int) read.number(
                        "TEPUI_VECTOR_MEMORY_PERCENT", MemoryBudget.VECTOR_PERCENT, 0, MemoryBudget.VECTOR_PERCENT_MAX),
                read.number("TEPUI_ITEM_COLLECTION_MAX_BYTES", ItemSize.COLLECTION_MAX_BYTES, 1, 1L << 50),
                1_000 * read.number("TEPUI_STREAM_RETENTION_SECONDS", 86_400, 1, 366 * 86_400L),
                read.number("TEPUI_DISK_RESERVE_BYTES", Disk.AUTOMATIC_RESERVE, 0, 1L << 50),
                1_000 * read.number("TEPUI_WARM_UP_SECONDS", isLoopback(address) ? 0 : 2, 0, 30),
                1_000 * read.number("TEPUI_STOP_DELAY_SECONDS", isLoopback(address) ? 0 : STOP_DELAY_SECONDS, 0, 30),
                ObjectStoreSettings.from(read, region),
                new Egress(proxy(read), read.path("TEPUI_CA_FILE")),
                1_000 * read.number("TEPUI_ARCHIVE_SECONDS", 60, 1, 3_600),
                read.number("TEPUI_ARCHIVE_BACKLOG_BYTES", 0, 0, 1L << 50),
                3_600_000 * read.number("TEPUI_VERIFICATION_INTERVAL_HOURS", 168, 1, 8_760),
                AllowedSources.parse(read.text("TEPUI_ALLOWED_MIGRATION_SOURCES", "none")),
                DiagnosticsSettings.from(read));
        if (!read.problems.isEmpty()) {
            throw new InvalidException(read.problems);
        }
        return configuration;
    }

    private static Member self(Reader read, MemberList members, String zone, String host) {
        Member self = members.byHost(host).orElse(null);
        if (self == null) {
            read.problem("TEPUI_MEMBERS does not list TEPUI_HOST '" + host + "'");
        } else if (!self.zone().equals(zone)) {
            read.problem("TEPUI_MEMBERS lists '" + host + "' in zone '" + self.zone() + "', but TEPUI_ZONE is '" + zone
                    + "'");
        }
        return self;
    }

    /** The placement that a member assumes until it learns the actual one. */
    Placement placement(int initialGroups) {
        return Placement.initial(members, initialGroups).alsoOn(nextMembers);
    }

    /** An upgraded operator does not restart the members to add the variable, so its pods must listen without it. */
    private static int defaultLambdaPort(Reader read, String address) {
        return "operator".equals(read.text("TEPUI_FORM", null)) && !isLoopback(address) ? 8040 : 0;
    }

    /** The default lets the operator deliver the file in a Secret that the pods of every release already mount. */
    private static ProxyRule proxy(Reader read) {
        URI url = read.url("TEPUI_PROXY", "http");
        List<String> exempt = Stream.of(read.text("TEPUI_NO_PROXY", "").split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
        try {
            return url == null ? null : new ProxyRule(url, exempt);
        } catch (IllegalArgumentException | PolicyException malformed) {
            read.problem("TEPUI_PROXY or TEPUI_NO_PROXY is malformed: " + malformed.getMessage());
            return null;
        }
    }

    private static AllowedOrigins origins(Reader read) {
        String list = read.text("TEPUI_ALLOWED_ORIGINS", "");
        try {
            return list.isEmpty() ? AllowedOrigins.LOOPBACK : AllowedOrigins.of(List.of(list.split(",")));
        } catch (IllegalArgumentException malformed) {
            read.problem("each entry of TEPUI_ALLOWED_ORIGINS " + malformed.getMessage());
            return AllowedOrigins.LOOPBACK;
        }
    }

    private static Path credentialsFile(Reader read) {
        Path file = read.path("TEPUI_CREDENTIALS_FILE");
        Path access = read.path("TEPUI_ACCESS_FILE");
        return file == null && access != null ? access.resolveSibling("credentials.json") : file;
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("::1") || address.equals("localhost");
    }

    /** Reads environment variables and collects their problems. An empty variable counts as not set. */
    static class Reader {
        private final Map<String, String> environment;
        private final List<String> problems = new ArrayList<>();
        private final int lowestPort;

        Reader(Map<String, String> environment) {
            this(environment, 1);
        }

        private Reader(Map<String, String> environment, int lowestPort) {
            this.environment = environment;
            this.lowestPort = lowestPort;
        }

        int port(String name, int otherwise) {
            return (int) number(name, otherwise, lowestPort, 65_535);
        }

        void problem(String text) {
            problems.add(text);
        }

        String text(String name, String otherwise) {
            String value = environment.getOrDefault(name, "").strip();
            if (value.chars().anyMatch(c -> c < 32)) {
                problem(name + " must not contain control characters");
            }
            return value.isEmpty() ? otherwise : value;
        }

        /** Reads a value that must match a pattern. */
        String like(String name, String otherwise, String pattern) {
            String value = text(name, otherwise);
            if (value != null && !value.matches(pattern)) {
                problem(name + " must match the pattern " + pattern + ", not '" + value + "'");
            }
            return value;
        }

        /** Null when it is not set. */
        Path path(String name) {
            String value = text(name, "");
            return value.isEmpty() ? null : Path.of(value);
        }

        long number(String name, long otherwise, long min, long max) {
            String value = text(name, "");
            if (value.isEmpty()) {
                return otherwise;
            }
            try {
                long number = Long.parseLong(value);
                if (number >= min && number <= max) {
                    return number;
                }
            } catch (NumberFormatException notANumber) {
                // Same message as for a number out of range.
                problem(name + " must be a number from " + min + " to " + max + ", not '" + value + "'");
                return otherwise;
            }
            problem(name + " must be a number from " + min + " to " + max + ", not '" + value + "'");
            return otherwise;
        }

        String choice(String name, String otherwise, String... allowed) {
            String value = text(name, otherwise);
            if (!List.of(allowed).contains(value)) {
                problem(name + " must be one of " + String.join(", ", allowed) + ", not '" + value + "'");
            }
            return value;
        }

        MemberList members(String name, String otherwise, int raftPort) {
            try {
                return MemberList.parse(text(name, otherwise), raftPort);
            } catch (IllegalArgumentException wrong) {
                problem(name + ": " + wrong.getMessage());
                return null;
            }
        }

        /** Returns null if the variable is not set or is not a valid URL. */
        URI url(String name, String... schemes) {
            String value = text(name, "");
            if (value.isEmpty()) {
                return null;
            }
            try {
                URI url = URI.create(value);
                boolean hasPlace = switch (String.valueOf(url.getScheme())) {
                    case "file" -> url.getPath() != null;
                    // A bucket name such as acme.backups.2026 is not a valid host name.
                    case "s3", "gs", "azure" -> url.getAuthority() != null;
                    default -> url.getHost() != null;
                };
                if (hasPlace && List.of(schemes).contains(url.getScheme())) {
                    return url;
                }
            } catch (IllegalArgumentException notAUrl) {
                problem(name + " is not a valid URL");
                return null;
            }
            problem(name + " must be an " + String.join(" or ", schemes) + " URL");
            return null;
        }
    }
}
