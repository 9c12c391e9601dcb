package dev.tepui.storage.wire.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.nio.AbstractNioChannel;
import io.vertx.core.Context;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.concurrent.TimeUnit;

/**
 * Detects that a client has stopped sending a request or reading a response, and aborts its connection. Confined to the
 * connection's event loop, unless a method is marked as thread-safe.
 */
public final class TransferMonitor {
    /** Longer than a few TCP retransmissions or a client's garbage collection. */
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Fewer bytes are no progress, so a client that trickles them gains nothing. */
    private static final int PROGRESS_MIN_BYTES = 16 * 1024;

    private final Channel channel;
    private final Context context;
    private long progressNanos;
    private int bytesSinceProgress;
    private volatile boolean isStalled;

    public TransferMonitor(HttpConnection connection) {
        this((ConnectionBase) connection);
    }

    public TransferMonitor(NetSocket socket) {
        this((ConnectionBase) socket);
    }

    private TransferMonitor(ConnectionBase connection) {
        channel = connection.channel();
        context = connection.context();
    }

    /** Records that a transfer has begun or ended. */
    public void recordProgress(long nowNanos) {
        progressNanos = nowNanos;
        bytesSinceProgress = 0;
        if (isStalled) {
            isStalled = false;
        }
    }

    /** Records bytes that were received, or written to the network. */
    public void recordBytes(int bytes) {
        bytesSinceProgress += bytes;
        if (bytesSinceProgress >= PROGRESS_MIN_BYTES) {
            recordProgress(System.nanoTime());
        }
    }

    /** Returns the nanoseconds since the last progress. Call periodically while a transfer is in progress. */
    public long poll(long nowNanos) {
        // The kernel reports a socket as writable only when a third of its buffer is free, which can be over 1 MB. A
        // slow reader would appear stalled until then.
        if (channel.unsafe() instanceof AbstractNioChannel.NioUnsafe socket) {
            socket.forceFlush();
        }
        isStalled = nowNanos - progressNanos >= STALL_NANOS;
        return nowNanos - progressNanos;
    }

    /** Whether the last poll found a stall, and there has been no progress since. Thread-safe. */
    public boolean isStalled() {
        return isStalled;
    }

    /** Aborts the connection if it is stalled, and returns whether it was. Thread-safe. */
    public boolean abortIfStalled() {
        boolean aborts = isStalled;
        if (aborts) {
            abort();
        }
        return aborts;
    }

    /**
     * Resets the connection, which discards its unsent bytes in the process and in the kernel. Vert.x's own close would
     * wait until the client has read them. Thread-safe.
     */
    public void abort() {
        context.runOnContext(turn -> {
            if (channel.isOpen()) {
                channel.config().setOption(ChannelOption.SO_LINGER, 0);
                channel.pipeline().firstContext().close();
            }
        });
    }
}
