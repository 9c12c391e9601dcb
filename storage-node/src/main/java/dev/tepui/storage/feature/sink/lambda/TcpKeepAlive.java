package dev.tepui.storage.feature.sink.lambda;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import jdk.net.ExtendedSocketOptions;

/**
 * Enables TCP keepalive with short intervals. A long poll may be silent for days. The probes keep it in the connection
 * tables of kube-proxy and firewalls, and detect within 30 seconds that the client's machine has failed. Vert.x applies
 * such intervals only with a native transport, so this class sets them on the channel.
 */
final class TcpKeepAlive {
    private static final int IDLE_SECONDS = 15;
    private static final int INTERVAL_SECONDS = 5;
    private static final int PROBES = 3;

    private TcpKeepAlive() {}

    /** Returns whether the platform supports all options. */
    static boolean enable(HttpConnection connection) {
        ChannelConfig config = ((ConnectionBase) connection).channel().config();
        return config.setOption(ChannelOption.SO_KEEPALIVE, true)
                && config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS)
                && config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), INTERVAL_SECONDS)
                && config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
    }
}
