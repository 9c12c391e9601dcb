package dev.tepui.storage.pool.request.placement;

import dev.tepui.storage.model.code.CodeTable;
import dev.tepui.storage.pool.member.message.MessageKind;
import dev.tepui.storage.pool.request.admission.Rejection;
import dev.tepui.storage.task.Stages;
import dev.tepui.storage.task.Timeline;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The wire format of the messages between the routers of two nodes.
 *
 * <pre>
 * request:  kind (1 byte) · group (4) · body: a request, a read, or nothing
 * response: status (1 byte) · body: reply, leader's address, or a reason
 *   REJECTED with the reason "overloaded: " and a cause throttles the request
 * WRITE_INDEXED  a request; the index of the entry (8) precedes the reply
 * READ_FRESH     like READ_EVENTUAL, with an index (8) before the read; a replica that may lack an acknowledged
 *                write, or an entry applied elsewhere up to that index, responds with NOT_LEADER
 * WRITTEN_KEYS   an index (8); the reply is as in WrittenKeysCodec
 * response with times: 0x40 + status (1 byte) · ForwardedTimes (24) · body
 * </pre>
 */
final class Frame {
    static final int REQUEST_HEADER_BYTES = 5;

    private static final int HAS_TIMES = 0x40;
    private static final String OVERLOADED = "overloaded: ";

    /** The status of a response. */
    enum Status {
        /** The body is the reply. */
        OK,
        /** The node is not the leader and did nothing. The body is the leader's address or empty. */
        NOT_LEADER,
        /** Nothing was done. The body is the reason. */
        REJECTED,
        /** The write may be in the log. The body is the reason. */
        UNKNOWN
    }

    private static final CodeTable<Status> STATUSES = CodeTable.of(Status.class, constant -> switch (constant) {
        case OK -> 0;
        case NOT_LEADER -> 1;
        case REJECTED -> 2;
        case UNKNOWN -> 3;
    });

    /** @param times null if the member has reported none */
    record Response(Status status, byte[] body, ForwardedTimes times) {
        Response with(ForwardedTimes reported) {
            return new Response(status, body, reported);
        }

        /** Adds the times that the member has reported to the timeline of a request. */
        void addTimesTo(Timeline ofSender, String member) {
            if (times != null) {
                times.addTo(ofSender, member);
            }
        }

        byte[] encode() {
            int code = STATUSES.code(status);
            ByteBuffer header = times == null
                    ? ByteBuffer.allocate(1 + body.length).put((byte) code)
                    : times.put(ByteBuffer.allocate(1 + ForwardedTimes.BYTES + body.length)
                            .put((byte) (HAS_TIMES | code)));
            return header.put(body).array();
        }

        String text() {
            return new String(body, StandardCharsets.UTF_8);
        }

        /** The failure that a response other than {@link Status#OK} reports. */
        RuntimeException failure() {
            String reason = text();
            for (Rejection rejection : Rejection.values()) {
                if (reason.equals(OVERLOADED + rejection.label())) {
                    return new Groups.OverloadedException(rejection);
                }
            }
            return new Groups.UnavailableException(reason);
        }
    }

    private Frame() {}

    static byte[] request(MessageKind kind, int group, byte[] body) {
        return ByteBuffer.allocate(REQUEST_HEADER_BYTES + body.length)
                .put(kind.code())
                .putInt(group)
                .put(body)
                .array();
    }

    static int group(byte[] request) {
        return ByteBuffer.wrap(request).getInt(1);
    }

    static byte[] body(byte[] request) {
        return Arrays.copyOfRange(request, REQUEST_HEADER_BYTES, request.length);
    }

    /** A body that is only an index. */
    static byte[] indexed(long index) {
        return indexed(index, new byte[0]);
    }

    /** A body that begins with an index. */
    static byte[] indexed(long index, byte[] rest) {
        return ByteBuffer.allocate(Long.BYTES + rest.length)
                .putLong(index)
                .put(rest)
                .array();
    }

    /** The index at the beginning of a body. */
    static long index(byte[] body) {
        if (body.length < Long.BYTES) {
            throw new IllegalArgumentException("malformed log index");
        }
        return ByteBuffer.wrap(body).getLong();
    }

    /** What follows the index at the beginning of a body. */
    static byte[] afterIndex(byte[] body) {
        return Arrays.copyOfRange(body, Long.BYTES, body.length);
    }

    static Response respond(Status status, byte[] body) {
        return new Response(status, body, null);
    }

    static Response respond(Status status, String text) {
        return respond(status, text.getBytes(StandardCharsets.UTF_8));
    }

    /** The response to a request that has failed without any effect. */
    static Response reject(Throwable failure) {
        Throwable cause = Stages.unwrap(failure);
        return respond(
                Status.REJECTED,
                cause instanceof Groups.OverloadedException overloaded
                        ? OVERLOADED + overloaded.rejection().label()
                        : String.valueOf(cause.getMessage()));
    }

    /** Throws IllegalArgumentException for bytes that no node of this version sends. */
    static Response parseResponse(byte[] bytes) {
        boolean hasTimes = bytes.length > 0 && (bytes[0] & HAS_TIMES) != 0;
        int header = hasTimes ? 1 + ForwardedTimes.BYTES : 1;
        Status status = bytes.length < header ? null : STATUSES.find(bytes[0] & ~HAS_TIMES);
        if (status == null) {
            throw new IllegalArgumentException("malformed response");
        }
        return new Response(
                status,
                Arrays.copyOfRange(bytes, header, bytes.length),
                hasTimes ? ForwardedTimes.get(ByteBuffer.wrap(bytes).position(1)) : null);
    }
}
