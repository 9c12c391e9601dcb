package dev.tepui.storage.group.consensus.raft.transport;

import dev.tepui.storage.task.ThreadCounts;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;

/** The event loops of the connections between members, shared by the whole process. */
public final class MemberNetwork {
    public static final EventLoopGroup LOOPS = new MultiThreadIoEventLoopGroup(
            Math.max(2, ThreadCounts.ofThisProcess().eventLoops()),
            new DefaultThreadFactory("raft-network", true),
            NioIoHandler.newFactory());

    private MemberNetwork() {}
}
