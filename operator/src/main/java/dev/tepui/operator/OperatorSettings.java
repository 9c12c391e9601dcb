package dev.tepui.operator;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The operator's configuration. Each property can be set with an environment variable: tepui.node.image is
 * TEPUI_NODE_IMAGE. docs/reference/operator-environment.md is generated from the Javadoc of the properties.
 */
@ConfigMapping(prefix = "tepui")
public interface OperatorSettings {
    Node node();

    DefaultPool defaultPool();

    Pool pool();

    Table table();

    Backup backup();

    LeaderElection leaderElection();

    /** The namespaces to watch. Defaults to all namespaces. */
    Optional<List<String>> watchNamespaces();

    /**
     * The URL at which storage nodes reach this operator, without a path. If absent, nodes handle CreateTable
     * themselves, and tables that SDKs create have no resource.
     */
    Optional<String> provisioningUrl();

    /** The HTTPS URL at which the storage nodes of pools with TLS reach this operator. */
    Optional<String> provisioningTlsUrl();

    /**
     * How long the deletion of a Table, a Backup, or the PVCs or namespace of a pool can be undone. Zero keeps nothing.
     */
    @WithDefault("7d")
    Duration undoPeriod();

    /** The log format: {@code text}, or {@code json} for one JSON object per line. */
    @WithDefault("text")
    String logFormat();

    @WithName("authority")
    CertificateAuthority ca();

    /** Settings for the operator's own certificate authority (CA). */
    interface CertificateAuthority {
        /** The name of the Secret that holds the operator's certificate authority (CA). */
        @WithDefault("tepui-operator-ca")
        String secretName();

        /** The namespace of the CA's Secret. Defaults to the operator's namespace. */
        Optional<String> secretNamespace();
    }

    /** Settings for storage nodes. */
    interface Node {
        /** The storage node image for pools that do not specify one. */
        @WithDefault("tepui/storage-node:0.1.0")
        String image();

        /** The image pull Secrets for pools that specify none. They must exist in each pool's namespace. */
        Optional<List<String>> imagePullSecrets();

        /** The {@code spec.egress} of pools that specify none, as JSON. */
        Optional<String> egress();

        /** The timeout for connecting to a member's admin API. */
        @WithDefault("1s")
        Duration connectTimeout();

        /** The timeout for one call to a member's admin API. */
        @WithDefault("5s")
        Duration timeout();
    }

    /** Settings for the default pool, which is created for a Table in a namespace without a pool. */
    interface DefaultPool {
        /** Whether the operator creates default pools. Otherwise a Table waits for its StoragePool. */
        @WithDefault("true")
        boolean create();

        /** The shared pool, as {@code namespace/name}, that a Table uses instead of a new default pool. */
        Optional<String> shared();

        /** The {@code spec} of a default pool, as JSON. Its zones and object store override the separate settings. */
        Optional<String> spec();

        /**
         * The zones of a default pool. Defaults to three of the zones that have schedulable nodes, or else to three
         * nodes, or else to one.
         */
        Optional<List<String>> zones();

        /** The {@code spec.objectStore} of a default pool, as JSON. If absent, the pool has no backups. */
        Optional<String> objectStore();

        /** The {@code spec.region} of a default pool. Defaults to {@code us-east-1}. */
        Optional<String> region();

        /** Whether a default pool expands its volumes, adds and removes cells, and gains zones. */
        @WithDefault("true")
        boolean selfManaged();

        /** The most cells of a self-managed default pool. */
        @WithDefault("8")
        int maxCells();

        /** The largest volume of a self-managed default pool. Defaults to the size that its memory can serve. */
        Optional<String> maxVolumeSize();

        /**
         * The minimum age of a Table before the operator creates a default pool for it. The delay lets a StoragePool
         * from the same directory of manifests arrive first.
         */
        @WithDefault("3s")
        Duration after();
    }

    /** Settings for reconciling pools. */
    interface Pool {
        /** The interval at which the members of a serving pool are polled for their status. */
        @WithDefault("30s")
        Duration refresh();

        /**
         * How long a member waits for a volume that is lost or on a deleted node before it gets a new one. Nodes that
         * are replaced or restarted may return with their volumes.
         */
        @WithDefault("10m")
        Duration lostVolumeAfter();

        /**
         * The default {@code spec.authentication} for new pools: {@code None}, {@code Observe} or {@code Required}. The
         * operator writes the first two into their spec.
         */
        @WithDefault("Required")
        Authentication authentication();

        /** The values of {@code spec.authentication}. */
        enum Authentication {
            NONE,
            OBSERVE,
            REQUIRED
        }
    }

    /** Settings for reconciling tables. */
    interface Table {
        /** The interval at which item counts are updated, and a table that is missing from its pool is detected. */
        @WithDefault("30s")
        Duration refresh();

        /**
         * How long the table of a deleted Table keeps serving, so that another Table with the same tableName can adopt
         * it without an interruption. GitOps tools may delete a renamed resource before they create its successor.
         */
        @WithDefault("10s")
        Duration renaming();
    }

    /** Settings for reconciling backups. */
    interface Backup {
        /** The polling interval for backups that an SDK has created or deleted. */
        @WithDefault("30s")
        Duration refresh();
    }

    /** Settings for leader election between replicas of the operator. */
    interface LeaderElection {
        /** Whether the operator's replicas elect a leader. Not needed with one replica. */
        @WithDefault("false")
        boolean enabled();

        /** The name of the Lease for leader election. */
        @WithDefault("tepui-operator")
        String leaseName();

        /** The namespace of the Lease. Defaults to the operator's namespace. */
        Optional<String> leaseNamespace();
    }
}
