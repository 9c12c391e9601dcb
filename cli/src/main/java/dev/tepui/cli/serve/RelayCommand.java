package dev.tepui.cli.serve;

import dev.tepui.cli.socket.Sockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Runs in the pod through which {@code kubectl tepui connect} reaches a shared pool. */
@Command(
        name = "relay",
        hidden = true,
        description = "Forwards a port of the loopback interface to that port of a host.")
final class RelayCommand implements Callable<Integer> {
    @Parameters(index = "0")
    private String host;

    @Parameters(index = "1")
    private int port;

    @Override
    public Integer call() throws IOException {
        try (ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress())) {
            while (true) {
                Socket client = listener.accept();
                Thread.ofVirtual().start(() -> forward(client));
            }
        }
    }

    private void forward(Socket client) {
        try (client;
                Socket pool = new Socket(host, port)) {
            client.setTcpNoDelay(true);
            pool.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> Sockets.relay(client, pool));
            Sockets.relay(pool, client);
        } catch (IOException e) {
            System.err.println("cannot reach the pool host=" + host + " port=" + port + " reason=" + e.getMessage());
        }
    }
}
