package dev.tepui.storage.admin;

import dev.tepui.storage.mounted.tls.TlsState;
import dev.tepui.storage.mounted.tls.TlsState.Use;
import java.util.List;

/** Certificates as a golden file shows them. */
final class TlsExample {
    private static final long EXPIRES_AT_SECONDS = 1_798_761_600;
    private static final String OTHER = "default-b-0.default-members.shop.svc:8010";

    private TlsExample() {}

    static TlsState state() {
        return new TlsState(
                new Use("a1", "a2", EXPIRES_AT_SECONDS, null, List.of(), "there is no tls.key"),
                new Use("b1", "b2", EXPIRES_AT_SECONDS, true, List.of(OTHER), null),
                new Use(null, "c2", 0, null, List.of(), null));
    }
}
