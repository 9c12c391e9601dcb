package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.TokenAudience;
import dev.tepui.operator.desired.AccessFile;
import dev.tepui.operator.desired.AccessSecret;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.naming.PoolNames;
import dev.tepui.operator.observe.ObservedAccess;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The plan for a pool's client authentication: the settings for the members, and the keys to generate for clients.
 * Pure.
 *
 * @param filled the client Secrets that get a key, with all their data
 * @param settings the Secret for the members
 * @param problems the Secrets that are invalid
 */
public record AccessPlan(List<FilledSecret> filled, Secret settings, List<KeyProblem> problems) {
    /**
     * Plans the access settings.
     *
     * @param remembered what the operator last wrote for a pool with this namespace and name
     * @param random returns the given number of random bytes
     */
    public static AccessPlan of(
            ObservedAccess observed, Optional<RememberedAccess> remembered, Instant now, IntFunction<byte[]> random) {
        Instant second = now.truncatedTo(ChronoUnit.SECONDS);
        Optional<Secret> settings = observed.settings()
                .or(() -> remembered
                        .filter(last -> last.belongsTo(observed.pool()))
                        .map(RememberedAccess::settings));
        AccessFile known = settings.map(AccessSecret::fileIn).orElse(AccessFile.NONE);
        SessionKeys sessions = known.sessionKeys().isEmpty()
                ? SessionKeys.first(
                        remembered
                                .map(last -> last.inheritedBy(observed.pool(), now))
                                .orElse(List.of()),
                        second,
                        random)
                : SessionKeys.of(known.sessionKeys(), settings.flatMap(AccessSecret::sessionKeysSince), second, random);
        ClientKeys clients = ClientKeys.of(observed, known.allKeys(), random);
        AccessFile file = new AccessFile(
                AuthenticationMode.of(observed.pool()),
                clients.keys().stream().filter(key -> key.account() == null).toList(),
                sessions.keys(),
                observed.issuer()
                        .map(reported -> List.of(
                                new AccessFile.Issuer(reported.issuer(), TokenAudience.ANY_POOL, reported.keys())))
                        .orElse(known.issuers()),
                clients.keys().stream().filter(key -> key.account() != null).toList(),
                audiences(observed));
        return new AccessPlan(
                clients.filled(), AccessSecret.of(observed.pool(), file, sessions.since()), clients.problems());
    }

    /** One for each Service of the pool: its own, and those in the namespaces of its tenants. */
    private static List<String> audiences(ObservedAccess observed) {
        PoolNames pool = PoolNames.of(observed.pool());
        Stream<String> ofTenants = observed.tenants().stream()
                .flatMap(tenant -> tenant.aliases().stream()
                        .map(alias -> TokenAudience.of(alias, tenant.tenancy().namespace())))
                .sorted();
        return Stream.concat(Stream.of(TokenAudience.of(pool.clientService(), pool.namespace())), ofTenants)
                .toList();
    }
}
