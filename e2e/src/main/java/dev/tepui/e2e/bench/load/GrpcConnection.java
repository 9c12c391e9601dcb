package dev.tepui.e2e.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;

/** A plaintext HTTP/2 connection for unary calls of one gRPC method. A request is a protobuf message. */
final class GrpcConnection extends Connection {
    private final GrpcCodec codec;

    /** {@code path} has the form {@code /package.Service/Method}. */
    GrpcConnection(InetSocketAddress address, String path) throws IOException {
        super(address, false);
        codec = new GrpcCodec(path);
    }

    @Override
    void send(byte[] request, long from) throws IOException {
        super.send(codec.encode(request), from);
    }

    @Override
    int length(byte[] bytes, int count) throws IOException {
        return codec.decode(bytes, count);
    }

    @Override
    boolean isSuccess() {
        return codec.isSuccess();
    }

    @Override
    String error() {
        return codec.outcome();
    }

    @Override
    String body(byte[] bytes, int count) {
        return codec.message();
    }
}
