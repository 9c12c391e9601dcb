package dev.tepui.operator.status;

import dev.tepui.admin.NodeStatus;
import dev.tepui.crd.v1alpha1.Authentication;
import dev.tepui.crd.v1alpha1.PoolAccessStatus;
import dev.tepui.crd.v1alpha1.RefusedClient;
import dev.tepui.crd.v1alpha1.StoragePool;
import dev.tepui.crd.v1alpha1.condition.ConditionReason;
import dev.tepui.crd.v1alpha1.condition.ConditionType;
import dev.tepui.operator.naming.AuthenticationMode;
import dev.tepui.operator.observe.ObservedPool;
import dev.tepui.operator.plan.access.KeyProblem;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes a pool's authentication status and lists the clients that would be denied if authentication were required.
 */
final class AccessStatusOf {
    private static final int CLIENTS = 20;
    /** The maximum number of clients or Secrets that a condition's message names. */
    private static final int NAMED = 5;
    /** With many unauthenticated clients, members report different ones each time, and each change is a write. */
    private static final Duration STAYS = Duration.ofMinutes(5);

    private AccessStatusOf() {}

    /** Null if the status is unknown. */
    static PoolAccessStatus compute(ObservedPool observed, Instant now) {
        PoolAccessStatus before = Optional.ofNullable(observed.pool().getStatus())
                .map(status -> status.access)
                .orElse(null);
        if (observed.statuses().isEmpty()) {
            return before;
        }
        List<String> reported = observed.statuses().stream()
                .map(node -> node.access() == null
                        ? Authentication.NONE
                        : node.access().authentication())
                .distinct()
                .toList();
        String authentication = reported.size() == 1 ? reported.getFirst() : null;
        List<RefusedClient> rejected = rejected(observed);
        if (rejected.isEmpty()) {
            return new PoolAccessStatus(authentication, null, null);
        }
        boolean stays = before != null
                && before.refused() != null
                && (before.refused().equals(rejected)
                        || Instant.parse(before.refusedSince()).plus(STAYS).isAfter(now));
        return stays
                ? new PoolAccessStatus(authentication, before.refused(), before.refusedSince())
                : new PoolAccessStatus(
                        authentication,
                        rejected,
                        now.truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private static List<RefusedClient> rejected(ObservedPool observed) {
        return observed.statuses().stream()
                .map(NodeStatus::access)
                .filter(Objects::nonNull)
                .flatMap(access -> access.refusals().stream())
                .map(rejection -> new RefusedClient(name(rejection), rejection.reason()))
                .distinct()
                .sorted(Comparator.comparing(RefusedClient::client).thenComparing(RefusedClient::reason))
                .limit(CLIENTS)
                .toList();
    }

    private static String name(NodeStatus.Rejection rejection) {
        return Stream.of(rejection.principal(), rejection.accessKeyId(), rejection.address())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("unknown");
    }

    /** @param status the result of {@link #compute} */
    static List<Fact> facts(StoragePool pool, PoolAccessStatus status, AccessOutcome outcome) {
        List<Fact> facts = new ArrayList<>();
        facts.add(required(AuthenticationMode.of(pool), status));
        List<KeyProblem> problems = outcome.problemsIn(pool.getMetadata().getNamespace());
        if (!problems.isEmpty()) {
            facts.add(Fact.isTrue(
                    ConditionType.CREDENTIALS_INVALID,
                    ConditionReason.SECRET_UNUSABLE,
                    some(
                            problems.stream()
                                    .map(problem ->
                                            problem.sentence(pool.getMetadata().getNamespace()))
                                    .toList(),
                            " ")));
        }
        return facts;
    }

    private static Fact required(String wanted, PoolAccessStatus status) {
        if (status == null || !wanted.equals(status.authentication())) {
            return Fact.isFalse(
                    ConditionType.AUTHENTICATION_REQUIRED,
                    ConditionReason.MEMBERS_DIFFER,
                    "Not all members have applied spec.authentication: " + wanted + " yet.");
        }
        return switch (wanted) {
            case Authentication.REQUIRED ->
                Fact.isTrue(
                        ConditionType.AUTHENTICATION_REQUIRED,
                        ConditionReason.STRANGERS_REFUSED,
                        "Clients must authenticate and are limited to their permissions.");
            case Authentication.OBSERVE ->
                Fact.isFalse(
                        ConditionType.AUTHENTICATION_REQUIRED,
                        ConditionReason.STRANGERS_PASS,
                        "Every client that reaches the pool has full access. " + wouldBeRejected(status.refused()));
            default ->
                Fact.isFalse(
                        ConditionType.AUTHENTICATION_REQUIRED,
                        ConditionReason.NOBODY_LOOKS,
                        "Every client that reaches the pool has full access. Set spec.authentication: Observe to list"
                                + " unauthenticated clients.");
        };
    }

    private static String wouldBeRejected(List<RefusedClient> rejectedOrNull) {
        if (rejectedOrNull == null) {
            return "spec.authentication: Required would have rejected no client in the last hour, or since the members"
                    + " started.";
        }
        List<String> clients =
                rejectedOrNull.stream().map(RefusedClient::client).distinct().toList();
        return "spec.authentication: Required would reject " + some(clients, ", ") + ".";
    }

    private static String some(List<String> all, String between) {
        String named = all.stream().limit(NAMED).collect(Collectors.joining(between));
        return all.size() <= NAMED ? named : named + between + "and " + (all.size() - NAMED) + " more";
    }

    /** The problems with Secrets that the pool's conditions have not reported yet. */
    static List<KeyProblem> unreportedProblems(StoragePool pool, List<Condition> before, AccessOutcome outcome) {
        String namespace = pool.getMetadata().getNamespace();
        String reported = Conditions.find(before, ConditionType.CREDENTIALS_INVALID)
                .map(Condition::getMessage)
                .orElse("");
        Stream<KeyProblem> own = outcome.problemsIn(namespace).stream()
                .limit(NAMED)
                .filter(problem -> !reported.contains(problem.sentence(namespace)));
        return Stream.concat(own, TenantStatusOf.unreported(pool, outcome)).toList();
    }
}
