package dev.tepui.storage.feature.sink.lambda;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32;

/**
 * The request IDs of invocations. An ID looks like a UUID, as in Lambda. Its first 32 bits are a checksum of the
 * issuing member's address, so that any member can forward a result. The other 96 bits are random.
 */
final class RequestIds {
    private RequestIds() {}

    /** Returns a new ID, which is unguessable if {@code random} is secure. */
    static String issue(String address, RandomGenerator random) {
        return new UUID(checksum(address) << 32 | Integer.toUnsignedLong(random.nextInt()), random.nextLong())
                .toString();
    }

    /** Whether the member may have issued an ID, which must be a UUID. Rarely true for more than one member. */
    static boolean mayBeFrom(String address, String requestId) {
        return UUID.fromString(requestId).getMostSignificantBits() >>> 32 == checksum(address);
    }

    private static long checksum(String address) {
        CRC32 checksum = new CRC32();
        checksum.update(address.getBytes(StandardCharsets.UTF_8));
        return checksum.getValue();
    }
}
