package dev.tepui.operator.apply;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessFile;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.desired.ClientSecret;
import dev.tepui.operator.naming.Labels;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedAccess;
import dev.tepui.operator.plan.access.AccessPlan;
import dev.tepui.operator.plan.access.CredentialsPlan;
import dev.tepui.operator.plan.access.FilledSecret;
import dev.tepui.operator.plan.access.KeyProblem;
import dev.tepui.operator.plan.access.RememberedAccess;
import dev.tepui.operator.status.AccessOutcome;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.jboss.logging.Logger;

/**
 * Writes a pool's client credentials and access settings to Secrets. It never overwrites a Secret that has changed
 * since it was read.
 */
public final class AccessApplier {
    private static final Logger LOG = Logger.getLogger(AccessApplier.class);

    private final IntFunction<byte[]> random;
    private final Clock clock;
    /** Keyed by namespace and name, so that a recreated pool finds its predecessor's settings. */
    private final Map<PoolNames, RememberedAccess> remembered = new ConcurrentHashMap<>();

    /** @param random generates the given number of random bytes */
    public AccessApplier(IntFunction<byte[]> random, Clock clock) {
        this.random = random;
        this.clock = clock;
    }

    /**
     * Writes any missing credentials and settings, and nothing otherwise. Must be called before members are started.
     */
    public AccessOutcome apply(ObservedAccess found, CredentialsPlan external, Context<StoragePool> context) {
        KubernetesClient client = context.getClient();
        List<KeyProblem> problems = new ArrayList<>();
        ObservedAccess observed = ensurePoolKey(found, problems, client);
        PoolNames pool = PoolNames.of(observed.pool());
        Instant now = clock.instant();
        AccessPlan plan = AccessPlan.of(observed, Optional.ofNullable(remembered.get(pool)), now, random);
        remembered.put(pool, RememberedAccess.of(observed.pool(), plan.settings(), now));
        problems.addAll(plan.problems());
        for (FilledSecret filled : plan.filled()) {
            tryWrite(
                            pool,
                            filled.secret(),
                            () -> ApiWrites.attempt(() -> fill(filled, client), HttpURLConnection.HTTP_NOT_FOUND))
                    .ifPresent(problems::add);
        }
        List<String> conflicts = new ArrayList<>();
        Secret settings = external.file()
                .map(file -> AccessSecret.withCredentials(plan.settings(), file))
                .orElse(plan.settings());
        Optional<String> rejected = PoolApplier.writeUnlessRejected(settings, () -> {
            if (!ObjectApplier.replace(settings, observed.settings(), context)) {
                conflicts.add(PoolApplier.describe(settings));
            }
        });
        if (observed.settings()
                .filter(before -> isUrgentChange(before, settings))
                .isPresent()) {
            PodAnnotator.refreshMountedFiles(observed.pool(), clock.instant(), client);
        }
        return new AccessOutcome(conflicts, rejected.stream().toList(), problems);
    }

    /** Called when a pool is deleted. Keeps its settings for a successor, and drops the settings that have expired. */
    public void retire(StoragePool pool) {
        Instant now = clock.instant();
        remembered.computeIfPresent(
                PoolNames.of(pool),
                (name, last) -> last.belongsTo(pool) ? RememberedAccess.of(pool, last.settings(), now) : last);
        remembered.values().removeIf(last -> last.hasExpired(now));
    }

    /** Creates the Secret with the pool's own access key if it is missing, so that members know the key at startup. */
    private ObservedAccess ensurePoolKey(ObservedAccess observed, List<KeyProblem> problems, KubernetesClient client) {
        PoolNames names = PoolNames.of(observed.pool());
        boolean exists = observed.credentials().stream()
                .filter(secret -> names.namespace().equals(secret.getMetadata().getNamespace()))
                .anyMatch(secret ->
                        names.credentialsSecret().equals(secret.getMetadata().getName()));
        if (exists) {
            return observed;
        }
        Secret wanted = ClientSecret.ofPool(observed.pool(), ClientSecret.Pair.random(random));
        // The cache may be stale, and an unrelated Secret with that name may exist.
        Secret present = client.resource(wanted).get();
        if (present == null) {
            LOG.infof(
                    "creating the client access key namespace=%s pool=%s secret=%s",
                    names.namespace(), names.name(), names.credentialsSecret());
            tryWrite(names, wanted, () -> ApiWrites.tryCreate(wanted, client)).ifPresent(problems::add);
            present = client.resource(wanted).get();
        }
        return Optional.ofNullable(present)
                .filter(found -> found.getMetadata().getLabels() != null
                        && names.name().equals(found.getMetadata().getLabels().get(Labels.CREDENTIALS)))
                .map(observed::with)
                .orElse(observed);
    }

    private static Optional<KeyProblem> tryWrite(PoolNames pool, Secret secret, Runnable write) {
        return TenantCalls.writeUnlessRejected(pool, secret, write)
                .map(reported -> new KeyProblem(
                        secret, "The Kubernetes API rejected the access key for this Secret. " + reported));
    }

    private static void fill(FilledSecret filled, KubernetesClient client) {
        Secret secret = filled.secret();
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        filled.data().forEach(data::put);
        if (new FieldEdit(Labels.OPERATOR, "data", data).tryWrite(secret, client)) {
            LOG.infof(
                    "filled in a client Secret namespace=%s secret=%s entries=%s",
                    secret.getMetadata().getNamespace(),
                    secret.getMetadata().getName(),
                    filled.data().keySet());
        }
    }

    /** Whether members must learn of the change at once. Session keys are distributed long before use. */
    private static boolean isUrgentChange(Secret before, Secret after) {
        AccessFile known = AccessSecret.fileIn(before);
        AccessFile now = AccessSecret.fileIn(after);
        return !known.allKeys().equals(now.allKeys())
                || !known.issuers().equals(now.issuers())
                || !Objects.equals(known.authentication(), now.authentication())
                || !Objects.equals(
                        before.getData().get(PoolNames.CREDENTIALS_KEY),
                        after.getData().get(PoolNames.CREDENTIALS_KEY));
    }
}
