package dev.tepui.storage.group.consensus.raft;

import com.alipay.remoting.CustomSerializerManager;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import java.security.Security;

/** Process-wide settings of the transport library, which must be applied before its classes load. */
final class TransportDefaults {
    static {
        // A member that vanished without closing its connections is detected after about four intervals, and its new
        // address is then used.
        setDefault("bolt.tcp.heartbeat.interval", "3000");
        // A member keeps its DNS name when its IP address changes, and must be found at the new address soon.
        Security.setProperty("networkaddress.cache.ttl", "1");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
        // Elections write votes to disk and briefly wait for connections on these threads. More threads keep groups
        // that lost their leaders together from waiting for each other.
        setDefault("jraft.timer.global_election_timer_workers", "8");
        setDefault("jraft.timer.global_vote_timer_workers", "8");
        // The library's own logging setup does not support this Logback version. With it disabled, the library uses
        // ours.
        setDefault("sofa.middleware.log.disable", "true");
        // Otherwise the library reports that setting on standard output at every start.
        setDefault("sofa.middleware.log.internal.level", "ERROR");
        ProtobufMsgFactory.load();
        // The serializer is looked up by class for outbound messages, and by wire name for inbound ones.
        CustomSerializerManager.registerCustomSerializer(Envelope.class.getName(), Envelope.SERIALIZER);
        CustomSerializerManager.registerCustomSerializer(Envelope.NAME, Envelope.SERIALIZER);
    }

    private TransportDefaults() {}

    /** Must be called before the first use of the library. Idempotent. */
    static void prepare() {
        // Everything happens in the static block, once.
    }

    private static void setDefault(String property, String value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, value);
        }
    }
}
