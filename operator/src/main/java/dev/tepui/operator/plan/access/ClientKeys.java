package dev.tepui.operator.plan.access;

import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.operator.desired.AccessFile.Key;
import dev.tepui.operator.desired.ClientSecret;
import dev.tepui.operator.observe.ObservedAccess;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

/**
 * Computes the valid client access keys from their Secrets. Clients keep a key in their environment, so it must not
 * become invalid by accident:
 *
 * <ol>
 *   <li>A Secret without a key gets one. If it had one before, it gets the same key, because replacing a Secret with
 *       its manifest removes the generated data.
 *   <li>When a Secret's key changes, the previous key stays valid until the next change, so that clients can switch.
 *   <li>An invalid Secret changes nothing: its last valid key stays in effect.
 *   <li>A Secret cannot take a key that another Secret already holds.
 *   <li>Keys are revoked only when their Secret or its label is removed.
 * </ol>
 *
 * @param keys the valid keys
 * @param filled the data for Secrets that have no key, or an outdated pool address
 */
record ClientKeys(List<Key> keys, List<FilledSecret> filled, List<KeyProblem> problems) {
    /** The IDs that can appear between slashes in a request header. */
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_.-]{3,128}");
    /** An eavesdropper can brute-force a secret offline, so it must be long. */
    private static final Pattern SECRET = Pattern.compile("[!-~]{16,256}");
    /** The prefix of the key IDs that members assign to sessions. */
    private static final String SESSION_ID_PREFIX = "ASIA";

    /** The keys of all tenants must fit into one Secret. */
    private static final int TENANT_SECRETS_MAX = 10;

    /**
     * @param known the keys that the members currently know
     * @param random generates the given number of random bytes
     */
    static ClientKeys of(ObservedAccess observed, List<Key> known, IntFunction<byte[]> random) {
        StoragePool pool = observed.pool();
        Map<String, String> accounts = observed.accounts();
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Key> current = new LinkedHashMap<>();
        List<Key> earlier = new ArrayList<>();
        List<FilledSecret> filled = new ArrayList<>();
        List<KeyProblem> problems = new ArrayList<>();
        for (Secret secret : inOrder(observed.credentials(), known)) {
            String account = accounts.get(secret.getMetadata().getNamespace());
            if (account != null && counts.merge(account, 1, Integer::sum) > TENANT_SECRETS_MAX) {
                problems.add(new KeyProblem(
                        secret,
                        "A tenant can have at most " + TENANT_SECRETS_MAX
                                + " Secrets with access keys. Use ServiceAccount tokens instead."));
                continue;
            }
            List<Key> had = known.stream().filter(key -> isFrom(secret, key)).toList();
            try {
                KeyHolder holder = KeyHolder.of(secret, account);
                ClientSecret.Pair pair = pairIn(secret).orElseGet(() -> {
                    ClientSecret.Pair given = had.stream()
                            .findFirst()
                            .map(key -> new ClientSecret.Pair(key.id(), key.secret()))
                            .orElseGet(() -> ClientSecret.Pair.random(random));
                    filled.add(new FilledSecret(secret, ClientSecret.data(pool, given)));
                    return given;
                });
                Map<String, String> moved = ClientSecret.endpointUpdates(pool, secret);
                if (!moved.isEmpty()) {
                    filled.add(new FilledSecret(secret, moved));
                }
                Key key = key(pair, holder, secret);
                Key same = current.putIfAbsent(key.id(), key);
                if (same != null && !isSame(same, key)) {
                    throw new IllegalArgumentException("Another Secret has the access key ID " + key.id()
                            + " with a different secret access key or ServiceAccount. Use a unique access key"
                            + " ID in this Secret.");
                }
                had.stream()
                        .filter(before -> !before.id().equals(key.id()))
                        .findFirst()
                        .map(before -> key(new ClientSecret.Pair(before.id(), before.secret()), holder, secret))
                        .ifPresent(earlier::add);
            } catch (IllegalArgumentException e) {
                problems.add(new KeyProblem(secret, e.getMessage()));
                earlier.addAll(had);
            }
        }
        earlier.forEach(key -> current.putIfAbsent(key.id(), key));
        return new ClientKeys(List.copyOf(current.values()), List.copyOf(filled), List.copyOf(problems));
    }

    /** Sorts Secrets that already hold their key first, then by age, so that a newer Secret cannot take a key. */
    private static List<Secret> inOrder(List<Secret> secrets, List<Key> known) {
        Comparator<Secret> order = Comparator.comparing(
                secret -> known.stream().noneMatch(key -> isFrom(secret, key) && isIn(secret, key)));
        return secrets.stream()
                .filter(secret -> secret.getMetadata().getDeletionTimestamp() == null)
                .sorted(order.thenComparing(secret ->
                                Objects.requireNonNullElse(secret.getMetadata().getCreationTimestamp(), ""))
                        .thenComparing(secret -> secret.getMetadata().getName())
                        .thenComparing(secret -> secret.getMetadata().getNamespace()))
                .toList();
    }

    private static boolean isFrom(Secret secret, Key key) {
        return Objects.equals(secret.getMetadata().getUid(), key.source());
    }

    private static boolean isIn(Secret secret, Key key) {
        return ClientSecret.value(secret, ClientSecret.ID).equals(key.id());
    }

    private static boolean isSame(Key one, Key other) {
        return one.secret().equals(other.secret())
                && Objects.equals(one.account(), other.account())
                && Objects.equals(one.namespace(), other.namespace())
                && Objects.equals(one.serviceAccount(), other.serviceAccount());
    }

    private static Key key(ClientSecret.Pair pair, KeyHolder holder, Secret secret) {
        return new Key(
                pair.id(),
                pair.secret(),
                holder.namespace(),
                holder.serviceAccount(),
                secret.getMetadata().getUid(),
                holder.account());
    }

    /** The key that a Secret holds; empty when it has none. */
    private static Optional<ClientSecret.Pair> pairIn(Secret secret) {
        String id = ClientSecret.value(secret, ClientSecret.ID);
        String value = ClientSecret.value(secret, ClientSecret.SECRET);
        if (id.isEmpty() && value.isEmpty()) {
            return Optional.empty();
        }
        if (id.isEmpty() || value.isEmpty()) {
            throw new IllegalArgumentException((id.isEmpty() ? ClientSecret.ID : ClientSecret.SECRET)
                    + " is missing. Set both entries, or omit both so that the operator generates them.");
        }
        if (!ID.matcher(id).matches() || id.startsWith(SESSION_ID_PREFIX)) {
            throw new IllegalArgumentException(ClientSecret.ID + " must be 3 to 128 letters, digits, '_', '-' or '.',"
                    + " without a line break, and must not begin with " + SESSION_ID_PREFIX + ".");
        }
        if (!SECRET.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    ClientSecret.SECRET + " must be 16 to 256 characters without spaces or a line break.");
        }
        return Optional.of(new ClientSecret.Pair(id, value));
    }
}
