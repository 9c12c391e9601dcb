package dev.tepui.storage.admin;

import dev.tepui.admin.NodeStatus;
import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.Account;
import java.util.List;
import java.util.Locale;

/**
 * The authentication state of a node, which {@code GET /v1/status} reports under {@code access}.
 *
 * @param settings the settings in effect; their secrets are never reported
 * @param rejections the denials of the last hour
 */
public record AccessState(AccessSettings settings, List<RecentDenials.Count> rejections) {
    private static final long MILLIS_PER_SECOND = 1_000;

    NodeStatus.Access describe() {
        String mode = settings.mode().name();
        return new NodeStatus.Access(
                mode.charAt(0) + mode.substring(1).toLowerCase(Locale.ROOT),
                settings.sessionKeys().stream().map(key -> (long) key.number()).toList(),
                rejections.stream().map(AccessState::describe).toList(),
                settings.keys().stream()
                        .map(AccessSettings.StaticKey::account)
                        .filter(Account::isTenant)
                        .map(Account::id)
                        .distinct()
                        .toList());
    }

    private static NodeStatus.Rejection describe(RecentDenials.Count count) {
        RecentDenials.Rejection rejection = count.rejection();
        return new NodeStatus.Rejection(
                rejection.principal(),
                rejection.accessKeyId(),
                rejection.address(),
                rejection.operation(),
                rejection.reason(),
                count.times(),
                count.lastMillis() / MILLIS_PER_SECOND);
    }
}
