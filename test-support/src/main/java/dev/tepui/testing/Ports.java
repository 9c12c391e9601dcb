package dev.tepui.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Ports for servers that cannot bind port 0 and report the result. A port found by binding port 0 and closing the
 * socket is an ephemeral port, which the kernel may assign to any connection before the server binds it. These ports
 * lie below the ephemeral range, and no other process that uses this class gets them until this JVM exits. Thread-safe.
 */
public final class Ports {
    private static final int FIRST = 10_000;
    private static final int COUNT = 10_000;

    /** A UDP socket reserves the TCP port of the same number, also while the server is stopped. */
    private static final List<DatagramSocket> RESERVATIONS = new ArrayList<>();

    private Ports() {}

    /** Returns a TCP port that is unused on all addresses of this machine. */
    public static synchronized int allocate() {
        for (int port = FIRST; port < FIRST + COUNT; port++) {
            try {
                RESERVATIONS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
                new ServerSocket(port, 1).close();
                return port;
            } catch (BindException inUse) {
                continue;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new IllegalStateException("all " + COUNT + " ports from " + FIRST + " are in use");
    }
}
