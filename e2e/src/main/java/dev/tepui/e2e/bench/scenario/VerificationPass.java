package dev.tepui.e2e.bench.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.tepui.e2e.bench.report.IsolationReport;
import dev.tepui.e2e.pool.StandalonePool;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * A requested verification of a whole pool.
 *
 * @param bytes the size of the files of one member
 */
record VerificationPass(long bytes, long scrubMillis, long totalMillis) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** Polling must not delay the client that is measured meanwhile. */
    private static final Duration POLL = Duration.ofMillis(250);

    /** Returns when every member has checked its files and compared the groups that it leads. */
    static VerificationPass run(StandalonePool pool, Duration patience) throws IOException {
        long start = System.currentTimeMillis();
        int members = pool.addresses().size();
        long bytes = 0;
        long scrubMillis = 0;
        while (System.currentTimeMillis() - start < patience.toMillis()) {
            IntStream.range(0, members)
                    .forEach(member -> pool.admin(member, "POST", "/v1/verify", "{\"sinceMillis\": " + start + "}"));
            LockSupport.parkNanos(POLL.toNanos());
            boolean isScrubbed = true;
            boolean isCompared = true;
            for (int member = 0; member < members; member++) {
                JsonNode integrity = JSON.readTree(pool.status(member)).path("integrity");
                bytes = Math.max(bytes, integrity.at("/scrub/bytesTotal").asLong());
                isScrubbed &= integrity.at("/scrub/verifiedAtMillis").asLong() >= start;
                for (JsonNode comparison : integrity.path("comparisons")) {
                    isCompared &= comparison.path("verifiedAtMillis").asLong() >= start;
                }
            }
            long elapsed = System.currentTimeMillis() - start;
            scrubMillis = isScrubbed && scrubMillis == 0 ? elapsed : scrubMillis;
            if (isScrubbed && isCompared) {
                return new VerificationPass(bytes, scrubMillis, elapsed);
            }
        }
        throw new IOException("the verification has not ended within " + patience);
    }

    String rates() {
        return IsolationReport.format(
                "%,.0f MB per member: checked at %,.0f MB/s, and also compared at %,.0f MB/s",
                bytes / 1e6, bytes / 1e3 / scrubMillis, bytes / 1e3 / totalMillis);
    }
}
