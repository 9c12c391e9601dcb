package dev.tepui.cli.socket;

import java.io.IOException;
import java.net.Socket;

/** Connects sockets to each other. */
public final class Sockets {
    private Sockets() {}

    /** Copies until either side ends the connection, and then closes both. */
    public static void relay(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // The other direction has closed the sockets, or a peer has reset one. The client sees that itself.
        }
    }
}
