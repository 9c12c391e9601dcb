package dev.tepui.storage.admin;

import dev.tepui.storage.api.access.RecentDenials;
import dev.tepui.storage.model.identity.AccessSettings;
import dev.tepui.storage.model.identity.AccessSettings.SessionKey;
import java.util.List;

/** The access state of a node in Observe mode, as in {@code status.json}. */
final class AccessExample {
    private static final long NOW_MILLIS = 1_764_000_000_000L;

    private AccessExample() {}

    static AccessState state() {
        return new AccessState(
                new AccessSettings(
                        AccessSettings.Mode.OBSERVE,
                        List.of(new AccessSettings.StaticKey("AKIDEXAMPLE", "secret", null, null)),
                        List.of(new SessionKey(2, new byte[32]), new SessionKey(1, new byte[32])),
                        List.of()),
                List.of(
                        new RecentDenials.Count(
                                new RecentDenials.Rejection(
                                        "arn:aws:sts::000000000000:assumed-role/shop.orders/pod",
                                        "ASIAEXAMPLE",
                                        "10.0.0.7",
                                        "PutItem",
                                        "AccessDeniedException"),
                                12,
                                NOW_MILLIS),
                        new RecentDenials.Count(
                                new RecentDenials.Rejection(
                                        null, null, "10.0.0.8", "Scan", "MissingAuthenticationTokenException"),
                                1,
                                NOW_MILLIS)));
    }
}
