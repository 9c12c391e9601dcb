package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.task.ThreadCounts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.Security;

/** The event loops of the connections between members, shared by the whole process. */
public final class MemberNetwork {
    static {
        // A member keeps its DNS name when its IP address changes, and must be found at the new address soon.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }

    public static final EventLoopGroup LOOPS = new MultiThreadIoEventLoopGroup(
            Math.max(2, ThreadCounts.ofThisProcess().eventLoops()),
            new DefaultThreadFactory("raft-network", true),
            NioIoHandler.newFactory());

    private MemberNetwork() {}
}
