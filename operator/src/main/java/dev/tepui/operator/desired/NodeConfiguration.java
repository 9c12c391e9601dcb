package dev.tepui.operator.desired;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.StoragePoolStatus;
import dev.tepui.operator.naming.InitialGroupCount;
import dev.tepui.operator.naming.Member;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.naming.PoolShape;
import dev.tepui.operator.naming.Ports;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the ConfigMap with the environment variables that all members of a pool share. Nodes read it only at startup.
 */
final class NodeConfiguration {
    static final String DATA_DIRECTORY = "/var/lib/tepui";
    static final String ADMIN_DIRECTORY = "/etc/tepui/admin";
    private static final String MEMORY = "memory";
    private static final String RECOVERY_EPOCH = "TEPUI_RECOVERY_EPOCH";
    private static final String RECOVERY_POOL_ID = "TEPUI_RECOVERY_POOL_ID";
    private static final String MEMBERS = "TEPUI_MEMBERS";
    private static final String NEXT_MEMBERS = "TEPUI_NEXT_MEMBERS";
    private static final String LAMBDA_PORT = "TEPUI_PORT_LAMBDA";

    private NodeConfiguration() {}

    static ConfigMap configMap(StoragePool pool, PodSettings settings, NodeDefaults defaults) {
        return new ConfigMapBuilder()
                .withMetadata(PoolObject.metadata(pool, PoolNames.of(pool).nodeConfiguration()))
                .withData(environment(pool, settings, defaults))
                .build();
    }

    /**
     * A fingerprint of the settings that require a member restart. It excludes the member list, because running members
     * receive updates and need the list only to find each other at startup. The recovery epoch and its pool ID are
     * excluded for the same reason. The Lambda port is excluded so that a pool with a pinned older image does not
     * restart for it; a release that opens the port arrives with a restart anyway.
     */
    static String fingerprint(StoragePool pool, PodSettings settings, NodeDefaults defaults) {
        Map<String, String> environment = environment(pool, settings, defaults);
        environment.remove(MEMBERS);
        environment.remove(NEXT_MEMBERS);
        environment.remove(RECOVERY_EPOCH);
        environment.remove(RECOVERY_POOL_ID);
        environment.remove(LAMBDA_PORT);
        return Fingerprint.of(environment);
    }

    private static Map<String, String> environment(StoragePool pool, PodSettings settings, NodeDefaults defaults) {
        PoolNames names = PoolNames.of(pool);
        Map<String, String> environment = new TreeMap<>();
        environment.put("TEPUI_POOL", names.name());
        environment.put("TEPUI_REGION", pool.getSpec().region);
        PoolShape shape = PoolShape.of(pool);
        environment.put(MEMBERS, Member.list(shape.members()));
        if (shape.isChanging()) {
            environment.put(NEXT_MEMBERS, Member.list(shape.nextMembers()));
        }
        environment.put("TEPUI_GROUPS", String.valueOf(InitialGroupCount.of(pool)));
        StoragePoolStatus status = pool.getStatus();
        if (status != null && status.recoveryEpoch != null) {
            environment.put(RECOVERY_EPOCH, status.recoveryEpoch.toString());
            Optional.ofNullable(status.poolID).ifPresent(id -> environment.put(RECOVERY_POOL_ID, id));
        }
        environment.put("TEPUI_DATA_DIR", DATA_DIRECTORY);
        environment.put("TEPUI_PORT_API", String.valueOf(Ports.API));
        environment.put("TEPUI_PORT_RAFT", String.valueOf(Ports.RAFT));
        environment.put("TEPUI_PORT_ADMIN", String.valueOf(Ports.ADMIN));
        environment.put(LAMBDA_PORT, String.valueOf(Ports.LAMBDA));
        environment.put("TEPUI_ADMIN_TOKEN_FILE", ADMIN_DIRECTORY + "/" + PoolNames.TOKEN_KEY);
        environment.put("TEPUI_PROVISIONING_URL", defaults.provisioningUrl(names.namespace(), names.name()));
        // Even with one member: a node that has lost its volume must not bootstrap an empty pool in place of the lost
        // one.
        environment.put("TEPUI_FORM", "operator");
        memoryBytes(settings.resources())
                .ifPresent(bytes -> environment.put("TEPUI_MEMORY_BYTES", bytes.toPlainString()));
        environment.putAll(ObjectStoreAccess.environment(pool));
        environment.putAll(EgressSettings.environment(pool, defaults));
        Optional.ofNullable(pool.getSpec().audit)
                .ifPresent(wanted -> environment.put("TEPUI_AUDIT_LOG_LEVEL", auditLevel(wanted)));
        Optional.ofNullable(pool.getSpec().vectorMemoryPercent)
                .ifPresent(percent -> environment.put("TEPUI_VECTOR_MEMORY_PERCENT", percent.toString()));
        Optional.ofNullable(pool.getSpec().verificationIntervalHours)
                .ifPresent(hours -> environment.put("TEPUI_VERIFICATION_INTERVAL_HOURS", hours.toString()));
        Optional.ofNullable(pool.getSpec().slowRequestMillis)
                .ifPresent(millis -> environment.put("TEPUI_SLOW_REQUEST_MILLIS", millis.toString()));
        Optional.ofNullable(pool.getSpec().otlpEndpoint)
                .ifPresent(endpoint -> environment.put("TEPUI_OTLP_ENDPOINT", endpoint));
        environment.putAll(AllowedAccess.of(pool).environment());
        return environment;
    }

    private static String auditLevel(String wanted) {
        return switch (wanted) {
            case "None" -> "OFF";
            case "Items" -> "DEBUG";
            default -> "INFO";
        };
    }

    /**
     * The container's memory limit, or its request if there is no limit, because memory beyond that may be reclaimed.
     */
    static Optional<BigDecimal> memoryBytes(ResourceRequirements resources) {
        if (resources == null) {
            return Optional.empty();
        }
        Optional<Quantity> limit = Optional.ofNullable(resources.getLimits()).map(limits -> limits.get(MEMORY));
        return limit.or(() -> Optional.ofNullable(resources.getRequests()).map(requests -> requests.get(MEMORY)))
                .map(Quantity::getNumericalAmount)
                .map(bytes -> bytes.setScale(0, RoundingMode.DOWN));
    }
}
