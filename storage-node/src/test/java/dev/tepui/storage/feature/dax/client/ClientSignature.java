package dev.tepui.storage.feature.dax.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * The signature that both the Java (2.0.10) and JavaScript (3.1.0) clients produced at 2026-12-24T05:00:00Z with the
 * key {@code AKIDEXAMPLE}.
 */
public final class ClientSignature {
    /** The Java client's user agent. */
    public static final String CLIENT = "DaxJavaV2Client-2.0.10";

    private static final String SIGNED = """
                    AWS4-HMAC-SHA256
                    20261224T050000Z
                    20261224/eu-central-1/dax/aws4_request
                    25630752083f5e2ab302bbc5bfc9ac16beeffb5c730bca35a82b71696a29ccdb""";

    /** The arguments of the authorization method. */
    public static final List<Object> ARGUMENTS = Collections.unmodifiableList(Arrays.asList(
            "AKIDEXAMPLE",
            "50539c67faea8c30173a743036b709bd7940f711ec30b3d3628ef97a2c0855fd",
            SIGNED.getBytes(StandardCharsets.ISO_8859_1),
            null,
            CLIENT));

    private ClientSignature() {}
}
