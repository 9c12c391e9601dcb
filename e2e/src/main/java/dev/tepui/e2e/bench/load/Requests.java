package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;

/** The requests that the clients of one measurement send, in any protocol. */
public interface Requests {
    /** The name in the report. */
    String name();

    /** The number of items in each response. */
    int itemsRead();

    /** The n-th request, ready to be sent. */
    byte[] request(long n);

    /** Opens a connection for these requests. */
    Connection connect(InetSocketAddress address) throws IOException;

    /** Whether a response body contains the expected items. */
    boolean hasExpectedItems(String response);

    /** Whether an error response is one that these requests are expected to cause. */
    boolean isExpectedError(String response);

    /**
     * The number of the first request. It differs per workload, so that none reads data that another has just cached.
     */
    default long first() {
        return Math.floorMod(name().hashCode(), 65_536) * 1_000_003L;
    }
}
