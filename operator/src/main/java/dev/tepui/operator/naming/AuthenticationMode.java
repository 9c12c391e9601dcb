package dev.tepui.operator.naming;

import dev.tepui.crd.v1alpha1.Authentication;
import dev.tepui.crd.v1alpha1.PoolAccessStatus;
import dev.tepui.crd.v1alpha1.StoragePool;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides the authentication mode of a pool. A pool is open only while its spec says so, and a spec that omits the mode
 * keeps the last one. Pure.
 */
public final class AuthenticationMode {
    private AuthenticationMode() {}

    /** The mode that the members must apply. */
    public static String of(StoragePool pool) {
        return Objects.requireNonNullElse(pool.getSpec().authentication, Authentication.REQUIRED);
    }

    /** Whether the spec or a member admits unauthenticated clients. */
    public static boolean isOpen(StoragePool pool) {
        return isOpen(of(pool))
                || reported(pool)
                        .filter(status -> isOpen(status.authentication()))
                        .isPresent();
    }

    /**
     * The open mode that the operator writes into a spec that has no mode.
     *
     * @param given the mode that the operator last gave to the members; empty if their Secret does not exist
     * @param ofNewPools the default mode for new pools
     */
    public static Optional<String> toRecord(StoragePool pool, Optional<String> given, String ofNewPools) {
        if (pool.getSpec().authentication != null) {
            return Optional.empty();
        }
        // While the members differ, one of them may be closed.
        String last = given.or(() -> reported(pool)
                        .map(status -> Objects.requireNonNullElse(status.authentication(), Authentication.REQUIRED)))
                .orElse(servesWithoutMode(pool) ? Authentication.OBSERVE : ofNewPools);
        return Optional.of(last).filter(AuthenticationMode::isOpen);
    }

    /** Only members of a release without authentication have leaders and report no mode. */
    private static boolean servesWithoutMode(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus())
                .map(status -> status.groupsWithLeader)
                .filter(groups -> groups > 0)
                .isPresent();
    }

    private static boolean isOpen(String modeOrNull) {
        return !Authentication.REQUIRED.equals(modeOrNull);
    }

    private static Optional<PoolAccessStatus> reported(StoragePool pool) {
        return Optional.ofNullable(pool.getStatus()).map(status -> status.access);
    }
}
