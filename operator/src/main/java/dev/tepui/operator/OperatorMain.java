package dev.tepui.operator;

import dev.tepui.crd.v1alpha1.Backup;
import dev.tepui.crd.v1alpha1.BackupSchedule;
import dev.tepui.operator.apply.FinalizerRemover;
import dev.tepui.operator.apply.VolumeExpiry;
import dev.tepui.operator.metrics.BackupMetrics;
import dev.tepui.operator.metrics.ResourceMetrics;
import dev.tepui.operator.observe.NamespaceClaims;
import dev.tepui.operator.observe.VolumeInventory;
import dev.tepui.operator.provisioning.ServerCertificate;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.processing.Controller;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ApplicationConfig;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import java.net.URI;
import java.security.Security;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The operator's entry point. It starts the controllers once the Kubernetes API responds, and otherwise reports the
 * problem clearly. By default, the client would search for a cluster for twenty seconds and then exit with a stack
 * trace.
 */
@QuarkusMain
public class OperatorMain implements QuarkusApplication {
    // docs/reference/exit-codes.md is generated from the Javadoc of the exit codes: the meaning, then the action.

    /**
     * The configuration is invalid, or the process failed unexpectedly.
     *
     * <p>Check the log, which names the invalid setting. See the [operator's variables](operator-environment.md).
     */
    public static final int INVALID_CONFIGURATION = 1;

    /**
     * The Kubernetes API is unreachable. The JVM also uses this code if it runs out of memory.
     *
     * <p>Check the log, and then the API server and the network, or the memory limit. Kubernetes restarts the pod.
     */
    public static final int NO_KUBERNETES_API = 3;

    /**
     * The controllers cannot start. A CRD, a watched namespace or a permission is missing, or requests to the
     * Kubernetes API kept failing for about a minute of retries.
     *
     * <p>Check the log. For a missing CRD, [apply the CRDs](../install.md#upgrade).
     */
    public static final int NOT_STARTED = 4;

    /**
     * The chart's uninstall hook could not remove the operator's finalizers from all resources.
     *
     * <p>Check the log of the hook's pod, and repeat the [uninstallation](../install.md#uninstall).
     */
    public static final int NOT_RELEASED = 5;

    /**
     * With this first argument, the operator only removes its finalizers from all resources and exits. Further
     * arguments restrict this to the given namespaces.
     */
    private static final String RELEASE = "release";

    private static final Logger LOG = Logger.getLogger(OperatorMain.class);
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int REQUEST_TIMEOUT_MS = 5_000;
    /** 0.1, 0.2, 0.4, 0.8 seconds: enough for an API server that is just restarting. */
    private static final int RETRIES = 4;

    /** The client's own retries cover a rejected connection, but not one that is closed during the request. */
    private static final int PROBES = 3;

    private final Operator operator;
    private final KubernetesClient client;
    private final NamespaceClaims claims;
    private final MeterRegistry metrics;
    private final ApplicationConfig application;
    private final Clock clock;
    private final OperatorSettings settings;
    private final ServerCertificate certificate;
    private final VolumeInventory volumes;

    public OperatorMain(
            Operator operator,
            KubernetesClient client,
            NamespaceClaims claims,
            MeterRegistry metrics,
            ApplicationConfig application,
            Clock clock,
            OperatorSettings settings,
            ServerCertificate certificate,
            VolumeInventory volumes) {
        this.operator = operator;
        this.client = client;
        this.claims = claims;
        this.metrics = metrics;
        this.application = application;
        this.clock = clock;
        this.settings = settings;
        this.certificate = certificate;
        this.volumes = volumes;
    }

    /** Starts Quarkus, which calls {@link #run}. */
    public static void main(String... arguments) {
        // A new member's name resolves only once its pod runs. The JDK would cache the failure for ten seconds, and its
        // security property takes precedence over any JVM flag.
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
        Quarkus.run(OperatorMain.class, arguments);
    }

    @Override
    public int run(String... arguments) throws InterruptedException {
        if (!List.of("text", "json").contains(settings.logFormat())) {
            LOG.errorf(
                    "cannot start reason=TEPUI_LOG_FORMAT must be one of text, json, not '%s'", settings.logFormat());
            return INVALID_CONFIGURATION;
        }
        if (settings.undoPeriod().isNegative()) {
            LOG.error("cannot start reason=TEPUI_UNDO_PERIOD must be 0 or a positive duration, such as 7d or 12h");
            return INVALID_CONFIGURATION;
        }
        Optional<String> problem = unreachable(client.getConfiguration());
        for (int probe = 1; probe < PROBES && problem.isPresent(); probe++) {
            problem = unreachable(client.getConfiguration());
        }
        if (problem.isPresent()) {
            LOG.errorf(
                    "cannot reach the Kubernetes API; run the operator in a cluster or set KUBECONFIG url=%s reason=%s",
                    client.getConfiguration().getMasterUrl(), problem.get());
            return NO_KUBERNETES_API;
        }
        if (arguments.length > 0 && RELEASE.equals(arguments[0])) {
            List<String> namespaces = List.of(arguments).subList(1, arguments.length);
            return new FinalizerRemover(client, namespaces).removeAll() ? 0 : NOT_RELEASED;
        }
        try {
            StartupRetry.run(claims::follow);
            startControllers(operator);
        } catch (RuntimeException e) {
            LOG.error(
                    StartupRetry.isMisconfiguration(e)
                            ? "cannot start the controllers; check that the CRDs are installed, that all watched"
                                    + " namespaces exist, and that the operator has permission to read them"
                            : "cannot start the controllers after repeated attempts; check the Kubernetes API"
                                    + " server and the network",
                    e);
            return NOT_STARTED;
        }
        registerMetrics();
        new VolumeExpiry(client, volumes, clock).start(settings.pool().refresh());
        // Runs on every replica, because storage nodes may call any of them.
        settings.provisioningTlsUrl().map(URI::create).map(URI::getHost).ifPresent(certificate::startRenewal);
        LOG.infof("started the controllers url=%s", client.getMasterUrl());
        Quarkus.waitForExit();
        return 0;
    }

    /** Registers the metrics that are available only after the controllers have started. */
    private void registerMetrics() {
        controllers(operator)
                .<Class<? extends HasMetadata>>map(
                        controller -> controller.getConfiguration().getResourceClass())
                .distinct()
                .forEach(type -> ResourceMetrics.register(metrics, HasMetadata.getKind(type), () -> cached(type)));
        BackupMetrics.register(metrics, () -> cached(Backup.class));
        BackupMetrics.registerSchedules(metrics, () -> cached(BackupSchedule.class), clock);
        ResourceMetrics.registerBuildInfo(metrics, application.version().orElse("unknown"));
    }

    /** Returns each cached resource of a kind once, even if several controllers watch that kind. */
    private <T extends HasMetadata> Stream<T> cached(Class<T> type) {
        return controllers(operator)
                .filter(controller -> controller.getConfiguration().getResourceClass() == type)
                .limit(1)
                .flatMap(controller -> controller
                        .getEventSourceManager()
                        .getControllerEventSource()
                        .list())
                .map(type::cast);
    }

    /** Returns why the Kubernetes API is unreachable; empty if it responds, even with a rejection. */
    private static Optional<String> unreachable(Config configuration) {
        Config impatient = new ConfigBuilder(configuration)
                .withConnectionTimeout(CONNECT_TIMEOUT_MS)
                .withRequestTimeout(REQUEST_TIMEOUT_MS)
                .withRequestRetryBackoffLimit(RETRIES)
                .build();
        try (KubernetesClient probe =
                new KubernetesClientBuilder().withConfig(impatient).build()) {
            probe.getKubernetesVersion();
            return Optional.empty();
        } catch (KubernetesClientException e) {
            if (e.getCode() > 0) {
                return Optional.empty();
            }
            return Optional.of(StartupRetry.reason(e));
        }
    }

    /**
     * Starts the informers of all controllers before any of them reconciles. Retries transient failures, and throws any
     * other.
     *
     * <p>If one informer fails in {@link Operator#start}, Java Operator SDK 5.3.2 shuts down the executor of reconciles
     * but leaves the other controllers running. A resource whose reconcile that executor rejects stays marked as in
     * progress, so it is never reconciled again, even after a retry has started the operator. Informers can fail right
     * after an installation, while the API server initializes its caches for the new CRDs.
     */
    private static void startControllers(Operator operator) throws InterruptedException {
        StartupRetry.run(() -> startInformers(operator));
        // Only leader election can still fail, and no controller reconciles before it succeeds.
        StartupRetry.run(operator::start);
    }

    private static Stream<Controller<?>> controllers(Operator operator) {
        return operator.getRegisteredControllers().stream().map(controller -> (Controller<?>) controller);
    }

    /** Skips the informers that already run. */
    private static void startInformers(Operator operator) {
        operator.getConfigurationService()
                .getExecutorServiceManager()
                .boundedExecuteAndWaitForAllToComplete(
                        controllers(operator),
                        controller -> {
                            controller.getEventSourceManager().start();
                            return null;
                        },
                        controller ->
                                "informers-" + controller.getConfiguration().getName());
    }
}
