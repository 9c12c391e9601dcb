package dev.tepui.storage.feature.dax.server;

import dev.tepui.storage.api.connection.IdleConnectionReaper;
import dev.tepui.storage.api.operation.RequestOrigin;
import dev.tepui.storage.api.request.RequestMemory;
import dev.tepui.storage.feature.dax.cbor.CborException;
import dev.tepui.storage.feature.dax.cbor.CborReader;
import dev.tepui.storage.feature.dax.client.DaxAuthentication;
import dev.tepui.storage.feature.dax.server.DaxRequestDecoder.Message;
import dev.tepui.storage.model.identity.Caller;
import dev.tepui.storage.model.identity.Principal;
import dev.tepui.storage.wire.http.ChunkedBodySender;
import dev.tepui.storage.wire.http.TransferMonitor;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One DAX client connection. Requests are processed sequentially: nothing more is read until the previous response has
 * been written to the network. Not thread-safe.
 */
final class DaxConnection implements RequestOrigin {
    private static final Logger LOG = LoggerFactory.getLogger(DaxConnection.class);

    /** The first value of every handshake. */
    private static final String PROTOCOL = "J7yne5G";

    /** The second handshake value of clients that request framed responses. */
    private static final Long IN_FRAMES = 1L;

    private static final int FRAME_HEADER_BYTES = 8;

    /** The frame header flag for the last frame of a response. */
    private static final byte LAST_FRAME = 1;

    private static final int LARGE_MIN_BYTES = 64 * 1024;

    /** The number of requests that one connection may process before it yields to the others. */
    private static final int TAKEN_MAX = 16;

    private final DaxServer.Parts parts;
    private final DaxEventLoop loop;
    private final NetSocket socket;
    private final DaxRequestDecoder incoming;
    private final DaxAuthentication authorisation;
    private IdleConnectionReaper.State state;
    private boolean handshakeDone;
    private boolean framed;

    /** Whether the {@link IdleConnectionReaper} has been notified of a partial request. */
    private boolean receiving;

    /** Whether the next request must wait, usually for the response to the current one. */
    private boolean busy;

    /** Whether requests are being processed in this event loop iteration. */
    private boolean taking;

    private boolean paused;

    /** Whether the connection is closing, so that further input is ignored. */
    private boolean closing;

    private ChunkedBodySender chunkedSender;

    DaxConnection(DaxServer.Parts parts, DaxEventLoop loop, NetSocket socket) {
        this.parts = parts;
        this.loop = loop;
        this.socket = socket;
        this.authorisation = new DaxAuthentication(
                parts.access(),
                new Caller(
                        Principal.Anonymous.INSTANCE,
                        socket.localAddress().hostAddress(),
                        socket.remoteAddress().hostAddress(),
                        socket.isSsl()));
        this.incoming = new DaxRequestDecoder(
                DaxExchange::arguments,
                () -> new RequestMemory(parts.budget()),
                () -> authorisation.beginAccessCheck(DaxExchange.UNKNOWN).isRejected());
    }

    TransferMonitor newMonitor() {
        return new TransferMonitor(socket);
    }

    /** Starts reading. */
    void open(IdleConnectionReaper.State watched) {
        state = watched;
        socket.closeHandler(closed -> closed());
        socket.exceptionHandler(broken -> LOG.debug("a DAX connection failed reason={}", broken.toString()));
        socket.shutdownHandler(deadline -> {
            if (!busy) {
                close();
            }
        });
        socket.handler(piece -> {
            if (!closing) {
                state.monitor().recordBytes(piece.length());
                incoming.add(piece.getBytes());
                processRequests();
            }
        });
    }

    @Override
    public void resume(Runnable request) {
        loop.thread().execute(request);
    }

    @Override
    public boolean isDisconnected() {
        return closing;
    }

    void close() {
        closing = true;
        // Removes the shutdown handler, which close() would otherwise invoke first.
        socket.shutdownHandler(null).close();
    }

    private void closed() {
        closing = true;
        loop.closed(this);
        incoming.forget();
        if (chunkedSender != null) {
            chunkedSender.abandon();
        }
    }

    /** Processes the received requests, up to one whose response is not immediately available. */
    private void processRequests() {
        taking = true;
        try {
            Message message = incoming.next();
            for (int taken = 1; message != null; taken++) {
                take(message);
                if (taken == TAKEN_MAX) {
                    yieldEventLoop();
                }
                message = busy || closing ? null : incoming.next();
            }
        } catch (CborException notTheProtocol) {
            reject(notTheProtocol);
        } catch (RuntimeException fault) {
            LOG.error("cannot process a DAX request, so the connection is closed", fault);
            close();
        }
        taking = false;
        if (!busy && incoming.partialMessage() != null && !receiving) {
            receiving = true;
            state.bodyBegins(incoming.partialMessage(), System.nanoTime());
        }
        if (busy != paused) {
            paused = busy;
            if (busy) {
                socket.pause();
            } else {
                socket.resume();
            }
        }
    }

    private void yieldEventLoop() {
        if (!busy) {
            busy = true;
            loop.thread().execute(this::responded);
        }
    }

    private void take(Message message) {
        if (receiving) {
            receiving = false;
            state.bodyEnds(message.memory());
        }
        if (message.method() == DaxRequestDecoder.HANDSHAKE) {
            exchangeHandshake(values(message));
        } else if (message.method() == DaxExchange.AUTHORISE) {
            authorisation.claim(DaxExchange.arguments(message.method(), values(message)));
        } else {
            respond(message);
        }
    }

    /** Decodes a message that gets no response. */
    private static List<Object> values(Message message) {
        message.memory().release();
        if (message.rejection() != null) {
            throw new CborException(message.rejection().getMessage());
        }
        if (message.bytes().length > DaxRequestDecoder.UNAUTHENTICATED_MAX_BYTES) {
            throw new CborException("the handshake exceeds " + DaxRequestDecoder.UNAUTHENTICATED_MAX_BYTES + " bytes");
        }
        return CborReader.readAll(message.bytes());
    }

    private void exchangeHandshake(List<Object> values) {
        // HTTP allows no byte of an unsigned number in a method, so a web page's request cannot pass as a handshake.
        if (!PROTOCOL.equals(values.getFirst()) || !(values.get(1) instanceof Long layering && layering >= 0)) {
            throw new CborException("the handshake specifies an unsupported protocol");
        }
        framed = IN_FRAMES.equals(values.get(1));
        handshakeDone = true;
    }

    private void respond(Message message) {
        busy = true;
        loop.requestBegins();
        state.operationBegins();
        new DaxExchange(parts, loop, authorisation, socket.localAddress(), message)
                .respond(this, headerBytes())
                .whenComplete((response, fault) -> {
                    loop.requestEnds();
                    state.operationEnds(System.nanoTime());
                    if (fault != null) {
                        LOG.error("cannot write a DAX response, so the connection is closed", fault);
                        close();
                    }
                    if (closing) {
                        message.memory().release();
                    } else {
                        send(response, message.memory());
                    }
                });
    }

    private void send(byte[] response, RequestMemory memory) {
        fillHeader(response);
        memory.takeInAnyCase(response.length);
        boolean waits = response.length >= LARGE_MIN_BYTES || socket.writeQueueFull();
        Future<Void> sent = waits ? sendSlowly(response) : socket.write(Buffer.buffer(response));
        state.releaseWhenSent(memory, sent);
        if (loop.isClosing()) {
            closing = true;
            sent.onComplete(done -> close());
        } else if (waits) {
            sent.onComplete(done -> responded());
        } else {
            responded();
        }
    }

    /** Sends with backpressure, as fast as the client reads. */
    private Future<Void> sendSlowly(byte[] bytes) {
        chunkedSender = new ChunkedBodySender(socket, state.monitor(), bytes, bytes.length);
        return chunkedSender.send().onComplete(done -> chunkedSender = null);
    }

    /** The bytes reserved for the frame header before a response. */
    private int headerBytes() {
        return framed ? FRAME_HEADER_BYTES : 0;
    }

    private void fillHeader(byte[] response) {
        if (framed) {
            ByteBuffer.wrap(response).putInt(response.length).put(LAST_FRAME);
        }
    }

    private void responded() {
        busy = false;
        if (!taking && !closing) {
            processRequests();
        }
    }

    /** Closes the connection after a protocol error. Reports the reason if the client has completed the handshake. */
    private void reject(CborException why) {
        closing = true;
        if (handshakeDone) {
            byte[] response = DaxExchange.rejection(parts, why, headerBytes());
            fillHeader(response);
            socket.write(Buffer.buffer(response)).onComplete(sent -> close());
        } else {
            close();
        }
    }
}
