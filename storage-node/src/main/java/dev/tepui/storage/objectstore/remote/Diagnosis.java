package dev.tepui.storage.objectstore.remote;

import dev.tepui.storage.objectstore.ObjectStoreException.Kind;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * The meaning of a failed request.
 *
 * @param advice what is wrong, and what an administrator can do
 * @param details what the store reported. It must not contain a request ID, so that a lasting failure keeps its text
 */
public record Diagnosis(Kind kind, String advice, String details) {
    public static final Diagnosis NO_SUCH_OBJECT = new Diagnosis(Kind.NO_SUCH_OBJECT, "there is no such object");
    public static final Diagnosis NO_SUCH_BUCKET =
            new Diagnosis(Kind.NO_SUCH_BUCKET, "there is no such bucket; create it or correct its name");
    public static final Diagnosis REJECTED =
            new Diagnosis(Kind.REJECTED, "the store rejects the request; check the settings of the bucket");
    public static final Diagnosis LOCKED =
            new Diagnosis(Kind.LOCKED, "a retention policy or a hold protects the object");
    public static final Diagnosis REPLACED =
            new Diagnosis(Kind.UNAVAILABLE, "the object was replaced while it was read");
    public static final Diagnosis BUSY = new Diagnosis(Kind.UNAVAILABLE, "the store cannot process the request now");

    public Diagnosis(Kind kind, String advice) {
        this(kind, advice, "no details");
    }

    public Diagnosis withDetails(String reported) {
        return new Diagnosis(kind, advice, reported);
    }

    /** Returns a failure and its causes, outermost first. */
    public static Stream<Throwable> causesOf(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
    }

    static Diagnosis ofNoResponse(Throwable failure) {
        String advice = "the store is unreachable or does not respond in time";
        if (causesOf(failure).anyMatch(SSLException.class::isInstance)) {
            advice = "the TLS connection failed; if a private CA issued the certificate, set the CA bundle";
        } else if (causesOf(failure)
                .anyMatch(cause ->
                        cause instanceof UnknownHostException || cause instanceof UnresolvedAddressException)) {
            advice = "the host name cannot be resolved; check the endpoint and the cluster's DNS";
        }
        Diagnosis diagnosis = new Diagnosis(Kind.UNAVAILABLE, advice);
        String message = causesOf(failure).toList().getLast().getMessage();
        return message == null ? diagnosis : diagnosis.withDetails(message);
    }
}
