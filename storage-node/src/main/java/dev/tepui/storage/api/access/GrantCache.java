package dev.tepui.storage.api.access;

import dev.tepui.storage.model.identity.Grant;
import dev.tepui.storage.model.identity.Principal.ServiceAccount;
import dev.tepui.storage.pool.control.provisioning.AccessReviews;
import dev.tepui.storage.pool.member.message.MessageDispatcher;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.task.Scheduler;
import dev.tepui.storage.wire.error.ApiError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the Kubernetes RBAC decisions about ServiceAccounts that this node has requested. A cache hit costs one map
 * lookup.
 *
 * <p>A grant is valid for {@link #GRANT_TTL_MILLIS} and is renewed before that while it is in use; a denial is valid
 * for {@link #DENIAL_TTL_MILLIS}. While the operator is unavailable, the latest decision that any reachable member has
 * received applies, a grant for up to {@link #OUTAGE_TTL_MILLIS}, also after a restart. Running applications therefore
 * need neither the operator nor the Kubernetes API.
 *
 * <p>A denial overrides every older grant: the member that receives it sends it to the others and stores it, and a
 * member polls the others before it relies on a grant that the operator has not renewed.
 *
 * <p>Thread-safe. Non-blocking.
 */
public final class GrantCache {
    private static final Logger LOG = LoggerFactory.getLogger(GrantCache.class);

    /** How long a revoked permission may remain usable. */
    static final long GRANT_TTL_MILLIS = 60_000;

    private static final long RENEWED_MILLIS = GRANT_TTL_MILLIS * 3 / 4;

    /** How long a newly granted permission may still be denied. */
    static final long DENIAL_TTL_MILLIS = 10_000;

    static final long OUTAGE_TTL_MILLIS = 24 * 3_600_000L;

    /** The retry interval after the operator has failed to respond. */
    private static final long RETRY_MILLIS = 3_000;

    private static final long RESPONDED = Long.MIN_VALUE;

    /** Far more than a pool needs. Bounded because clients can invent table names. */
    private static final int KNOWN_MAX = 100_000;

    /** No request or application uses this many tables at once. */
    private static final int WAITING_MAX = 1_000;

    /** The cache key: a ServiceAccount and a permission. */
    private record CacheKey(String namespace, String serviceAccount, Grant grant) {
        static CacheKey of(ServiceAccount who, Grant grant) {
            return new CacheKey(who.namespace(), who.name(), grant);
        }
    }

    /**
     * The latest decision about a permission.
     *
     * @param atMillis when the operator was asked for it
     * @param checkedAtMillis when this process last asked the operator or the other members for a later one
     */
    private record Decision(boolean allowed, long atMillis, long checkedAtMillis) {
        /** The later of two decisions; a denial wins a tie. */
        Decision later(Decision other) {
            return other.atMillis > atMillis || other.atMillis == atMillis && !other.allowed ? other : this;
        }

        Decision checkedAt(long millis) {
            return new Decision(allowed, atMillis, millis);
        }
    }

    /**
     * The pending reviews for one ServiceAccount. Reviews that arrive while others are in flight are sent as one batch.
     */
    private static final class PendingReviews {
        private Map<Grant, CompletableFuture<Boolean>> sent = Map.of();
        private Map<Grant, CompletableFuture<Boolean>> waiting = new LinkedHashMap<>();
    }

    private final AccessReviews reviews;
    private final PeerGrantExchange members;
    private final Scheduler scheduler;
    private final GrantCacheFile kept;
    private final Map<CacheKey, Decision> known = new ConcurrentHashMap<>();

    /** Keyed by {@link #queueOf}. Also the lock for its contents. */
    private final Map<String, PendingReviews> questions = new LinkedHashMap<>();

    /** When the operator failed to respond to the last review; {@link #RESPONDED} if it responded. */
    private volatile long unansweredAtMillis = RESPONDED;

    /** Loads the decisions that an earlier process of this node has stored. */
    public GrantCache(AccessReviews reviews, PeerGrantExchange members, Scheduler scheduler, GrantCacheFile kept) {
        this.reviews = reviews;
        this.members = members;
        this.scheduler = scheduler;
        this.kept = kept;
        long now = scheduler.nowMillis();
        for (GrantCacheFile.StoredDecision right : kept.read()) {
            // A grant may have been revoked while this member was down, so its check is due at once.
            known.put(
                    new CacheKey(right.namespace(), right.serviceAccount(), right.grant()),
                    new Decision(right.allowed(), now - right.ageMillis(), now - GRANT_TTL_MILLIS));
        }
    }

    /** Whether a ServiceAccount has a permission, according to the cache; null if the caller must use {@link #ask}. */
    Boolean cachedDecision(ServiceAccount who, Grant grant) {
        Decision last = known.get(CacheKey.of(who, grant));
        if (last == null) {
            return null;
        }
        long now = scheduler.nowMillis();
        long age = now - last.atMillis();
        if (!last.allowed()) {
            return age < DENIAL_TTL_MILLIS ? Boolean.FALSE : null;
        }
        long unchecked = now - last.checkedAtMillis();
        if (unchecked >= GRANT_TTL_MILLIS
                || age >= (unansweredAtMillis == RESPONDED ? GRANT_TTL_MILLIS : OUTAGE_TTL_MILLIS)) {
            return null;
        }
        if (age >= RENEWED_MILLIS && unchecked >= RETRY_MILLIS) {
            ask(who, grant);
        }
        return Boolean.TRUE;
    }

    /**
     * Requests a decision on whether a ServiceAccount has a permission.
     *
     * @return a stage that fails with the {@link ApiError} to respond with if no decision is available
     */
    CompletionStage<Boolean> ask(ServiceAccount who, Grant grant) {
        CompletableFuture<Boolean> response;
        synchronized (questions) {
            PendingReviews own = questions.computeIfAbsent(queueOf(who), user -> new PendingReviews());
            response = own.sent.get(grant);
            if (response == null && own.waiting.size() >= WAITING_MAX && !own.waiting.containsKey(grant)) {
                return CompletableFuture.failedFuture(ApiError.throttling(
                        "Too many permission checks are pending for this caller. Please retry later"));
            }
            if (response == null) {
                response = own.waiting.computeIfAbsent(grant, asked -> new CompletableFuture<>());
            }
        }
        send(who);
        return response;
    }

    /** A batch is reviewed in the namespace of one account. */
    private static String queueOf(ServiceAccount who) {
        return who.account().qualify(who.user());
    }

    /** Sends the queued reviews, unless a batch is already in flight. */
    private void send(ServiceAccount who) {
        Map<Grant, CompletableFuture<Boolean>> batch = new LinkedHashMap<>();
        synchronized (questions) {
            PendingReviews own = questions.get(queueOf(who));
            if (own == null || !own.sent.isEmpty()) {
                return;
            }
            if (own.waiting.isEmpty()) {
                questions.remove(queueOf(who));
                return;
            }
            own.waiting.entrySet().stream()
                    .limit(AccessReviews.GRANTS_MAX)
                    .forEach(question -> batch.put(question.getKey(), question.getValue()));
            own.waiting.keySet().removeAll(batch.keySet());
            own.sent = batch;
        }
        learn(who, List.copyOf(batch.keySet())).whenComplete((done, fault) -> {
            synchronized (questions) {
                questions.get(queueOf(who)).sent = Map.of();
            }
            batch.forEach((grant, question) -> {
                Boolean allowed = effectiveDecision(known.get(CacheKey.of(who, grant)));
                if (allowed == null) {
                    question.completeExceptionally(ApiError.internalServerError(
                            "Your permissions cannot be checked right now; nothing was changed. Please retry later"));
                } else {
                    question.complete(allowed);
                }
            });
            send(who);
        });
    }

    /** Records the operator's decisions or, if it does not respond, those that other members have received. */
    private CompletionStage<Void> learn(ServiceAccount who, List<Grant> grants) {
        if (isBackingOff()) {
            return learnFromMembers(who, grants);
        }
        long now = scheduler.nowMillis();
        return reviews.ask(who.user(), grants)
                .handle((responses, failure) -> {
                    if (failure == null) {
                        note(who, grants, responses, now);
                        return CompletableFuture.<Void>completedFuture(null);
                    }
                    noteSilence(failure);
                    return learnFromMembers(who, grants);
                })
                .thenCompose(Function.identity());
    }

    /** Whether it is too early to ask the operator again. */
    private boolean isBackingOff() {
        long since = unansweredAtMillis;
        return since != RESPONDED && scheduler.nowMillis() - since < RETRY_MILLIS;
    }

    private CompletionStage<Void> learnFromMembers(ServiceAccount who, List<Grant> grants) {
        long askedAt = scheduler.nowMillis();
        return members.ask(new PeerGrantExchange.Question(who.namespace(), who.name(), grants))
                .thenAccept(responses -> {
                    long now = scheduler.nowMillis();
                    makeRoom(grants.size());
                    for (int i = 0; i < grants.size(); i++) {
                        CacheKey holder = CacheKey.of(who, grants.get(i));
                        PeerGrantExchange.PeerDecision heard = responses.get(i);
                        if (heard != null) {
                            // The message's latency must never make a grant look later than a denial.
                            long at = (heard.allowed() ? askedAt : now) - heard.ageMillis();
                            record(holder, new Decision(heard.allowed(), at, now), Decision::later);
                        }
                        known.computeIfPresent(holder, (same, last) -> last.checkedAt(now));
                    }
                });
    }

    /** Registers the handler of other members' permission requests and revocations. */
    public void registerHandlers(MessageDispatcher messages) {
        messages.register(this::handle, MessageKind.PERMISSIONS, MessageKind.REVOCATION);
    }

    /** Responds to a permission request or a revocation from another member. */
    public CompletionStage<byte[]> handle(byte[] message) {
        PeerGrantExchange.Question question = PeerGrantExchange.question(message);
        List<CacheKey> holders = question.grants().stream()
                .map(grant -> new CacheKey(question.namespace(), question.serviceAccount(), grant))
                .toList();
        long now = scheduler.nowMillis();
        if (PeerGrantExchange.isRevocation(message)) {
            holders.stream()
                    .filter(this::isGranted)
                    .forEach(holder -> record(holder, new Decision(false, now, now), Decision::later));
            return CompletableFuture.completedFuture(new byte[0]);
        }
        return CompletableFuture.completedFuture(PeerGrantExchange.respond(holders.stream()
                .map(known::get)
                .map(last ->
                        last == null ? null : new PeerGrantExchange.PeerDecision(last.allowed(), now - last.atMillis()))
                .toList()));
    }

    private boolean isGranted(CacheKey holder) {
        Decision last = known.get(holder);
        return last != null && last.allowed();
    }

    /** Merges a decision with the cached one, and schedules storing the result. */
    private void record(CacheKey holder, Decision decision, BinaryOperator<Decision> merge) {
        Decision before = known.get(holder);
        Decision after = known.merge(holder, decision, merge);
        if (before != null && before.allowed() && !after.allowed()) {
            kept.replaceNow(this::decisions);
        } else {
            kept.replace(before == null || before.allowed() != after.allowed(), this::decisions);
        }
    }

    /** The decision that applies until a newer one arrives; null if there is none. */
    private Boolean effectiveDecision(Decision last) {
        long age = last == null ? Long.MAX_VALUE : scheduler.nowMillis() - last.atMillis();
        if (last == null || age >= (last.allowed() ? OUTAGE_TTL_MILLIS : DENIAL_TTL_MILLIS)) {
            return null;
        }
        return last.allowed();
    }

    private void note(ServiceAccount who, List<Grant> grants, List<Boolean> responses, long atMillis) {
        if (unansweredAtMillis != RESPONDED) {
            unansweredAtMillis = RESPONDED;
            LOG.info("access reviews are available again");
        }
        makeRoom(grants.size());
        List<Grant> revoked = new ArrayList<>();
        for (int i = 0; i < grants.size(); i++) {
            CacheKey holder = CacheKey.of(who, grants.get(i));
            // Other members may have a grant that this one never had.
            if (!responses.get(i) && (!known.containsKey(holder) || isGranted(holder))) {
                revoked.add(grants.get(i));
            }
            // A denial that another member sent while the operator's response was in flight is the later one.
            record(
                    holder,
                    new Decision(responses.get(i), atMillis, atMillis),
                    (last, response) -> !last.allowed() && last.atMillis() > atMillis ? last : response);
        }
        if (!revoked.isEmpty()) {
            members.revoke(new PeerGrantExchange.Question(who.namespace(), who.name(), revoked));
        }
    }

    /** If the cache is full, drops the decisions that are too old to matter, and the older half if necessary. */
    private void makeRoom(int decisions) {
        if (known.size() + decisions <= KNOWN_MAX) {
            return;
        }
        long now = scheduler.nowMillis();
        known.values().removeIf(last -> now - last.atMillis() >= OUTAGE_TTL_MILLIS);
        long[] times =
                known.values().stream().mapToLong(Decision::atMillis).sorted().toArray();
        if (times.length > KNOWN_MAX / 2) {
            long middle = times[times.length / 2];
            known.values().removeIf(last -> last.atMillis() <= middle);
        }
    }

    private void noteSilence(Throwable failure) {
        if (unansweredAtMillis == RESPONDED) {
            LOG.warn(
                    "access reviews are unavailable, so cached permissions apply; check the operator reason={}",
                    failure.getMessage());
        }
        unansweredAtMillis = scheduler.nowMillis();
    }

    /** The decisions that the next process needs. */
    private List<GrantCacheFile.StoredDecision> decisions() {
        long now = scheduler.nowMillis();
        return known.entrySet().stream()
                .filter(right -> now - right.getValue().atMillis() < OUTAGE_TTL_MILLIS)
                .map(right -> new GrantCacheFile.StoredDecision(
                        right.getKey().namespace(),
                        right.getKey().serviceAccount(),
                        right.getKey().grant(),
                        right.getValue().allowed(),
                        now - right.getValue().atMillis()))
                .toList();
    }
}
