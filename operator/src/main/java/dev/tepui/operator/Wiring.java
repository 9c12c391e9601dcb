package dev.tepui.operator;

import dev.tepui.crd.v1alpha1.Authentication;
import dev.tepui.crd.v1alpha1.PoolEgress;
import dev.tepui.crd.v1alpha1.PoolObjectStore;
import dev.tepui.crd.v1alpha1.StoragePoolSpec;
import dev.tepui.operator.apply.AccessApplier;
import dev.tepui.operator.apply.BackupApplier;
import dev.tepui.operator.apply.FunctionApplier;
import dev.tepui.operator.apply.KeptApplier;
import dev.tepui.operator.apply.OperatorCa;
import dev.tepui.operator.apply.PoolApplier;
import dev.tepui.operator.apply.RegionApplier;
import dev.tepui.operator.apply.TableApplier;
import dev.tepui.operator.apply.TableResources;
import dev.tepui.operator.apply.TenantApplier;
import dev.tepui.operator.apply.TlsApplier;
import dev.tepui.operator.apply.VolumeProtector;
import dev.tepui.operator.certificate.Certificates;
import dev.tepui.operator.desired.DefaultGrowth;
import dev.tepui.operator.desired.DefaultPool;
import dev.tepui.operator.desired.NodeDefaults;
import dev.tepui.operator.metrics.ApiCallMetrics;
import dev.tepui.operator.metrics.NodeCallMetrics;
import dev.tepui.operator.naming.PodIds;
import dev.tepui.operator.nodeclient.HttpNodeClient;
import dev.tepui.operator.nodeclient.NodeClient;
import dev.tepui.operator.observe.AccessObserver;
import dev.tepui.operator.observe.AdminTokens;
import dev.tepui.operator.observe.BackupListCache;
import dev.tepui.operator.observe.BackupObserver;
import dev.tepui.operator.observe.ClaimedTables;
import dev.tepui.operator.observe.DefaultSharedPool;
import dev.tepui.operator.observe.KeptObserver;
import dev.tepui.operator.observe.NamespaceClaims;
import dev.tepui.operator.observe.PoolContentObserver;
import dev.tepui.operator.observe.PoolObserver;
import dev.tepui.operator.observe.PoolTables;
import dev.tepui.operator.observe.ResourceRename;
import dev.tepui.operator.observe.RoleReviews;
import dev.tepui.operator.observe.TableListings;
import dev.tepui.operator.observe.TableObserver;
import dev.tepui.operator.observe.TenantObserver;
import dev.tepui.operator.observe.TokenIssuer;
import dev.tepui.operator.observe.VolumeInventory;
import dev.tepui.operator.pool.ClientAccess;
import dev.tepui.operator.pool.PoolReconciler;
import dev.tepui.operator.pool.Sharing;
import dev.tepui.operator.table.TableReconciler;
import dev.tepui.operator.table.UndoSteps;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.api.config.ConfigurationService;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfiguration;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.javaoperatorsdk.operator.monitoring.micrometer.MicrometerMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Produces the operator's CDI beans. This is the only place that provides the clock, randomness and network clients.
 */
public class Wiring {
    private static final int TOKEN_BYTES = 32;
    private static final SecureRandom RANDOM = new SecureRandom();

    @Produces
    @Singleton
    Clock clock() {
        return Clock.systemUTC();
    }

    @Produces
    @Singleton
    NodeClient nodeClient(OperatorSettings settings, MeterRegistry registry) {
        return new HttpNodeClient(
                settings.node().connectTimeout(), settings.node().timeout(), new NodeCallMetrics(registry));
    }

    /** Like Quarkus' default client, but with call metrics and the SDK's default limit on concurrent requests. */
    @Produces
    @Singleton
    KubernetesClient kubernetesClient(KubernetesSerialization serialization, Config config, MeterRegistry registry) {
        ApiCallMetrics calls = new ApiCallMetrics(registry);
        return new KubernetesClientBuilder()
                .withKubernetesSerialization(serialization)
                .withConfig(new ConfigBuilder(config)
                        .withMaxConcurrentRequests(ConfigurationService.DEFAULT_MAX_CONCURRENT_REQUEST)
                        .build())
                .withHttpClientBuilderConsumer(
                        http -> http.addOrReplaceInterceptor(ApiCallMetrics.class.getName(), calls))
                .build();
    }

    void close(@Disposes KubernetesClient client) {
        client.close();
    }

    @Produces
    @Singleton
    AdminTokens adminTokens() {
        return new AdminTokens();
    }

    @Produces
    @Singleton
    ClaimedTables claimedTables() {
        return new ClaimedTables();
    }

    @Produces
    @Singleton
    RoleReviews roleReviews(KubernetesClient client) {
        return new RoleReviews(client, Duration.ofSeconds(2));
    }

    @Produces
    @Singleton
    NodeDefaults nodeDefaults(OperatorSettings settings) {
        return new NodeDefaults(
                settings.node().image(),
                settings.node().imagePullSecrets().orElse(List.of()),
                settings.provisioningUrl().map(Wiring::withoutSlash).orElse(""),
                settings.provisioningTlsUrl().map(Wiring::withoutSlash).orElse(""),
                Serialization.unmarshal(settings.node().egress().orElse("{}"), PoolEgress.class),
                PodIds.OF_IMAGE);
    }

    private static String withoutSlash(String url) {
        return url.replaceAll("/+$", "");
    }

    @Produces
    @Singleton
    Certificates certificates(Clock clock) {
        return new Certificates(new SecureRandom(), clock);
    }

    @Produces
    @Singleton
    OperatorCa ownCa(KubernetesClient client, OperatorSettings settings, Certificates certificates, Clock clock) {
        String namespace = settings.ca()
                .secretNamespace()
                .or(() -> Optional.ofNullable(client.getNamespace()))
                .orElse("default");
        return new OperatorCa(client, namespace, settings.ca().secretName(), certificates, clock);
    }

    @Produces
    @Singleton
    TlsApplier tlsApplier(OperatorCa ca, Certificates certificates, Clock clock) {
        return new TlsApplier(ca, certificates, clock);
    }

    @Produces
    @Singleton
    RegionApplier regionApplier(Certificates certificates, Clock clock) {
        return new RegionApplier(certificates, clock);
    }

    @Produces
    @Singleton
    PoolReconciler.Settings poolSettings(NodeDefaults defaults, OperatorSettings settings) {
        return new PoolReconciler.Settings(
                defaults, settings.pool().refresh(), settings.pool().lostVolumeAfter());
    }

    @Produces
    @Singleton
    NamespaceClaims namespaceClaims(KubernetesClient client, NodeDefaults defaults, OperatorSettings settings) {
        return new NamespaceClaims(
                client,
                defaults.provisioningBaseUrl(),
                settings.watchNamespaces().orElse(List.of()));
    }

    @Produces
    @Singleton
    PoolObserver poolObserver(
            NodeClient nodes, AdminTokens tokens, NamespaceClaims claims, VolumeInventory volumes, Clock clock) {
        return new PoolObserver(nodes, tokens, claims, volumes, clock);
    }

    @Produces
    @Singleton
    VolumeInventory volumeInventory(KubernetesClient client, OperatorSettings settings, Clock clock) {
        return new VolumeInventory(client, settings.pool().refresh(), clock);
    }

    @Produces
    @Singleton
    VolumeProtector volumeProtector(
            KubernetesClient client,
            VolumeInventory volumes,
            NodeClient nodes,
            AdminTokens tokens,
            OperatorSettings settings) {
        PoolContentObserver contents =
                new PoolContentObserver(nodes, tokens, settings.pool().refresh(), clock());
        return new VolumeProtector(client, volumes, contents, settings.undoPeriod());
    }

    @Produces
    @Singleton
    PoolApplier poolApplier(NodeClient nodes) {
        return new PoolApplier(nodes, Wiring::token);
    }

    @Produces
    @Singleton
    ClientAccess clientAccess(OperatorSettings settings, NodeClient nodes, Clock clock) {
        String ofNewPools = switch (settings.pool().authentication()) {
            case NONE -> Authentication.NONE;
            case OBSERVE -> Authentication.OBSERVE;
            case REQUIRED -> Authentication.REQUIRED;
        };
        return new ClientAccess(
                new AccessObserver(new TokenIssuer(clock)),
                new AccessApplier(Wiring::random, clock),
                new FunctionApplier(Wiring::token),
                new Sharing(
                        new TenantObserver(
                                nodes,
                                DefaultSharedPool.parse(settings.defaultPool().shared())),
                        new TenantApplier(nodes, Wiring::random)),
                ofNewPools);
    }

    private static String token() {
        return HexFormat.of().formatHex(random(TOKEN_BYTES));
    }

    private static byte[] random(int bytes) {
        byte[] random = new byte[bytes];
        RANDOM.nextBytes(random);
        return random;
    }

    @Produces
    @Singleton
    TableObserver tableObserver(
            NodeClient nodes, AdminTokens tokens, NamespaceClaims claims, OperatorSettings settings, Clock clock) {
        boolean zonesAreKnown = settings.defaultPool().shared().isPresent()
                || defaultPoolTemplate(settings.defaultPool())
                        .map(spec -> spec.zones != null)
                        .orElse(true);
        ResourceRename renaming = new ResourceRename(settings.table().renaming(), clock);
        return new TableObserver(nodes, tokens, claims, renaming, zonesAreKnown, clock);
    }

    @Produces
    @Singleton
    TableListings tableListings(OperatorSettings settings, Clock clock) {
        return new TableListings(settings.table().refresh(), clock);
    }

    @Produces
    @Singleton
    TableApplier tableApplier(NodeClient nodes) {
        return new TableApplier(nodes);
    }

    @Produces
    @Singleton
    TableResources tableResources(KubernetesClient client, NodeClient nodes, AdminTokens tokens, Clock clock) {
        return new TableResources(client, new PoolTables(client, nodes, tokens), clock);
    }

    @Produces
    @Singleton
    KeptApplier keptApplier(NodeClient nodes) {
        return new KeptApplier(nodes);
    }

    @Produces
    @Singleton
    UndoSteps undoSteps(NodeClient nodes, KeptApplier applier, OperatorSettings settings, Clock clock) {
        return new UndoSteps(new KeptObserver(nodes, settings.undoPeriod(), clock), applier, clock);
    }

    @Produces
    @Singleton
    TableReconciler.Settings tableSettings(OperatorSettings settings) {
        return new TableReconciler.Settings(
                defaultPoolTemplate(settings.defaultPool()),
                settings.defaultPool().after(),
                DefaultSharedPool.parse(settings.defaultPool().shared()),
                settings.table().refresh());
    }

    private static Optional<StoragePoolSpec> defaultPoolTemplate(OperatorSettings.DefaultPool settings) {
        if (!settings.create()) {
            return Optional.empty();
        }
        DefaultGrowth growth =
                new DefaultGrowth(settings.maxCells(), settings.maxVolumeSize().map(Quantity::new));
        return Optional.of(DefaultPool.template(
                settings.spec().orElse("{}"),
                new DefaultPool.Settings(
                        settings.zones().orElse(List.of()),
                        settings.objectStore().map(json -> Serialization.unmarshal(json, PoolObjectStore.class)),
                        settings.region(),
                        Optional.of(growth).filter(any -> settings.selfManaged()))));
    }

    @Produces
    @Singleton
    BackupObserver backupObserver(
            NodeClient nodes, AdminTokens tokens, NamespaceClaims claims, OperatorSettings settings, Clock clock) {
        return new BackupObserver(
                new BackupListCache(nodes, clock),
                tokens,
                claims,
                settings.backup().refresh());
    }

    @Produces
    @Singleton
    BackupApplier backupApplier(NodeClient nodes) {
        return new BackupApplier(nodes);
    }

    /** Per-resource metrics would grow with the number of tables, and the SDK's default metrics fail to start here. */
    @Produces
    @Singleton
    @SuppressWarnings("removal") // its successor crashes at start-up with this version of Quarkus' Micrometer
    Metrics metrics(MeterRegistry registry) {
        return MicrometerMetrics.withoutPerResourceMetrics(registry);
    }

    /**
     * Returns null if leader election is disabled, which only a dependent bean may do. A customizer of the SDK's
     * configuration is not an option: with one, controllers create their own clients instead of using the one produced
     * here.
     */
    @Produces
    @Dependent
    LeaderElectionConfiguration leaderElection(OperatorSettings settings) {
        OperatorSettings.LeaderElection election = settings.leaderElection();
        return election.enabled() ? lease(election) : null;
    }

    private static LeaderElectionConfiguration lease(OperatorSettings.LeaderElection election) {
        LeaderElectionConfigurationBuilder lease =
                LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration(election.leaseName());
        election.leaseNamespace().ifPresent(lease::withLeaseNamespace);
        return lease.build();
    }
}
