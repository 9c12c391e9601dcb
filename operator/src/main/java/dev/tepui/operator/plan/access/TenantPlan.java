package dev.tepui.operator.plan.access;

import dev.tepui.admin.TenantEntry;
import dev.tepui.admin.TenantEntry.Holding;
import dev.tepui.admin.TenantEntry.State;
import dev.tepui.crd.v1alpha1.PoolTenantStatus;
import dev.tepui.operator.naming.Sha256;
import dev.tepui.operator.naming.SharingConsent;
import dev.tepui.operator.observe.ObservedTenants;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which namespace has which account of a shared pool. See docs/decisions/tenancy.md. Pure. */
public final class TenantPlan {
    private static final long ACCOUNTS = 900_000_000_000L;
    private static final long FIRST_ACCOUNT = 100_000_000_000L;

    private final ObservedTenants observed;
    private final List<String> withKeptData;
    private final Map<String, Holding> before = new TreeMap<>();
    private final Map<String, TenantEntry> after = new TreeMap<>();
    private final List<PoolTenantStatus> decisions = new ArrayList<>();

    /** @param withKeptData the accounts that have kept tables or backups, newest first */
    public TenantPlan(ObservedTenants observed, List<Holding> accounts, List<String> withKeptData) {
        this.observed = observed;
        this.withKeptData = withKeptData;
        for (Holding holding : accounts) {
            before.put(holding.tenant().account(), holding);
            after.put(holding.tenant().account(), withoutAccess(holding.tenant()));
        }
        observed.requests().keySet().stream()
                .map(observed.namespaces()::get)
                .filter(Objects::nonNull)
                .forEach(namespace -> decisions.add(decide(namespace)));
        after.values()
                .removeIf(entry -> entry.state() == State.RETIRED
                        && tables(entry) == 0
                        && !before.get(entry.account()).hasCopies());
    }

    /** The accounts to remove, before the {@link #changes}. */
    public List<String> removals() {
        return before.keySet().stream()
                .filter(account -> !after.containsKey(account))
                .toList();
    }

    /** The entries to write in this order, so that a namespace never has two active accounts. */
    public List<TenantEntry> changes() {
        return after.values().stream()
                .filter(entry -> !before.containsKey(entry.account())
                        || !before.get(entry.account()).tenant().equals(entry))
                .sorted(Comparator.comparing(entry -> entry.state() == State.ACTIVE))
                .toList();
    }

    /** The pool's {@code status.tenants} once the plan has been performed. */
    public List<PoolTenantStatus> statuses() {
        Set<String> decided =
                decisions.stream().map(PoolTenantStatus::accountID).collect(Collectors.toSet());
        Stream<PoolTenantStatus> others = after.values().stream()
                .filter(entry -> !decided.contains(entry.account()))
                .map(entry -> status(entry, null));
        return Stream.concat(decisions.stream(), others).toList();
    }

    private TenantEntry withoutAccess(TenantEntry entry) {
        if (entry.state() == State.RETIRED || entry.state() == State.RECOVERED) {
            return entry;
        }
        Namespace namespace = observed.namespaces().get(entry.namespace());
        return entry.in(
                namespace != null && namespace.getMetadata().getUid().equals(entry.uid())
                        ? State.SUSPENDED
                        : State.RETIRED);
    }

    private PoolTenantStatus decide(Namespace namespace) {
        ObjectMeta identity = namespace.getMetadata();
        List<TenantEntry> namesakes = after.values().stream()
                .filter(entry -> entry.namespace().equals(identity.getName()))
                .toList();
        Optional<TenantEntry> own = namesakes.stream()
                .filter(entry -> entry.state() == State.SUSPENDED)
                .findFirst();
        if (!SharingConsent.isGiven(observed.pool(), namespace)) {
            return own.map(entry -> status(entry, null))
                    .orElseGet(() -> withoutAccount(identity, PoolTenantStatus.State.Denied, null));
        }
        String chosen = new TenantSettings(observed.pool().getSpec().sharing, identity.getName())
                .account()
                .orElse(null);
        if (chosen != null
                && own.filter(entry -> entry.account().equals(chosen)).isEmpty()) {
            return assign(identity, chosen, own);
        }
        List<TenantEntry> recovered = namesakes.stream()
                .filter(entry -> entry.state() == State.RECOVERED)
                .toList();
        if (own.isPresent() || recovered.size() == 1) {
            return activate(identity, own.orElseGet(recovered::getFirst).account(), null);
        }
        return namesakes.stream().allMatch(entry -> tables(entry) == 0)
                ? activate(identity, accountToUndo(namesakes).orElseGet(() -> newAccount(identity.getUid())), null)
                : withoutAccount(
                        identity,
                        PoolTenantStatus.State.Held,
                        "The pool has kept data of an earlier namespace with this name. Its owner must set"
                                + " an accountID in spec.sharing.tenants: that of the earlier account to return"
                                + " the data, or an unused one to start empty.");
    }

    /** A namespace that is recreated within the undo period needs its account to bring its data back. */
    private Optional<String> accountToUndo(List<TenantEntry> namesakes) {
        return withKeptData.stream()
                .filter(account ->
                        namesakes.stream().anyMatch(entry -> entry.account().equals(account)))
                .findFirst();
    }

    private PoolTenantStatus assign(ObjectMeta namespace, String chosen, Optional<TenantEntry> own) {
        TenantEntry holder = after.get(chosen);
        boolean isTaken = holder != null && (holder.state() == State.ACTIVE || holder.state() == State.SUSPENDED);
        if (!isTaken && own.filter(entry -> tables(entry) > 0).isEmpty()) {
            return activate(namespace, chosen, null);
        }
        String obstacle = "The accountID in spec.sharing.tenants of the pool has no effect, because "
                + (isTaken ? "another namespace has that account." : "the present account has tables.");
        return own.map(entry -> activate(namespace, entry.account(), obstacle))
                .orElseGet(() -> withoutAccount(namespace, PoolTenantStatus.State.Held, obstacle));
    }

    private PoolTenantStatus activate(ObjectMeta namespace, String account, String messageOrNull) {
        TenantSettings settings = new TenantSettings(observed.pool().getSpec().sharing, namespace.getName());
        TenantEntry active = new TenantEntry(
                account,
                namespace.getName(),
                namespace.getUid(),
                State.ACTIVE,
                settings.limits(),
                settings.destinations());
        after.replaceAll(
                (id, entry) -> entry.namespace().equals(namespace.getName()) ? entry.in(State.RETIRED) : entry);
        after.put(account, active);
        return status(active, messageOrNull);
    }

    /** Derived from the UID, so that a namespace keeps its ID in a pool that has no record of it. */
    private String newAccount(String seed) {
        String account =
                Long.toString(FIRST_ACCOUNT + Long.parseLong(Sha256.of(seed).substring(0, 15), 16) % ACCOUNTS);
        return after.containsKey(account) ? newAccount(account) : account;
    }

    private int tables(TenantEntry entry) {
        return before.containsKey(entry.account()) ? before.get(entry.account()).tables() : 0;
    }

    private static PoolTenantStatus withoutAccount(ObjectMeta namespace, PoolTenantStatus.State state, String message) {
        return new PoolTenantStatus(namespace.getName(), namespace.getUid(), null, state, null, message);
    }

    private PoolTenantStatus status(TenantEntry entry, String messageOrNull) {
        PoolTenantStatus.State state = switch (entry.state()) {
            case ACTIVE -> PoolTenantStatus.State.Active;
            case SUSPENDED -> PoolTenantStatus.State.Denied;
            case RETIRED -> PoolTenantStatus.State.Retired;
            case RECOVERED -> PoolTenantStatus.State.Recovered;
        };
        return new PoolTenantStatus(
                entry.namespace(), entry.uid(), entry.account(), state, tables(entry), messageOrNull);
    }
}
