package dev.tepui.storage.feature.dax.server;

import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import java.util.function.Supplier;

/**
 * Echoes each packet as a framed DAX response. The baseline that the benchmark compares the DAX server with. Arguments:
 * address, port.
 */
public final class FrameEchoServer extends VerticleBase {
    private static final int HEADER_BYTES = 8;

    /** Marks the last frame. The other three bytes are unused. */
    private static final int LAST_FRAME = 1 << 24;

    /** An empty array of error codes. */
    private static final byte SUCCESS = (byte) 0x80;

    private final NetServerOptions options;

    private FrameEchoServer(String host, int port) {
        options = new NetServerOptions().setHost(host).setPort(port).setTcpNoDelay(true);
    }

    /** Runs until the process is killed. */
    public static void main(String[] arguments) {
        Supplier<FrameEchoServer> loop = () -> new FrameEchoServer(arguments[0], Integer.parseInt(arguments[1]));
        Vertx.vertx()
                .deployVerticle(
                        loop,
                        new DeploymentOptions()
                                .setInstances(Runtime.getRuntime().availableProcessors()))
                .onFailure(failure -> {
                    System.err.println("Echo does not start: " + failure);
                    System.exit(1);
                });
    }

    @Override
    public Future<?> start() {
        return vertx.createNetServer(options)
                .connectHandler(FrameEchoServer::echo)
                .listen();
    }

    private static void echo(NetSocket socket) {
        socket.handler(packet -> socket.write(Buffer.buffer(HEADER_BYTES + 1 + packet.length())
                .appendInt(HEADER_BYTES + 1 + packet.length())
                .appendInt(LAST_FRAME)
                .appendByte(SUCCESS)
                .appendBuffer(packet)));
    }
}
