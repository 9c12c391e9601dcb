package dev.tepui.storage.group.consensus.raft.jraft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Converts between the port's addresses ({@code host:port}) and JRaft's peers ({@code host:port} and an identity).
 *
 * <p>Identities are needed because a member that has lost its data no longer knows how it voted or which entries it
 * acknowledged. If it continued as the same peer, it could help elect a candidate with an old log, and acknowledged
 * writes would be lost. So a replica that starts empty, other than when the group is bootstrapped, is a new peer: its
 * ID has a random number that no configuration contains yet. It starts no elections, because it is in no configuration.
 * It receives no vote requests or entries, because messages carry the target's peer ID and JRaft responds to those for
 * the old peer with "not found". This lasts until a leader removes the old peer and adds the new one, each by a
 * committed configuration change. After the first change the old peer's votes count nowhere; after the second the new
 * peer votes, with no history to remember.
 */
public final class PeerIds {
    /** The identity of a group's initial members, which start with its first configuration. */
    public static final int BOOTSTRAPPER = 0;

    private PeerIds() {}

    public static PeerId peer(String address, int identity) {
        PeerId peer = new PeerId();
        if (!peer.parse(address)) {
            throw new IllegalArgumentException("the address does not have the form host:port: '" + address + "'");
        }
        return new PeerId(peer.getEndpoint(), identity);
    }

    /** An identity that no configuration contains. */
    public static int newIdentity() {
        return 1 + new SecureRandom().nextInt(Integer.MAX_VALUE - 1);
    }

    public static Endpoint endpoint(String address) {
        return peer(address, BOOTSTRAPPER).getEndpoint();
    }

    public static String address(PeerId peer) {
        return peer.getEndpoint().toString();
    }

    public static List<String> addresses(Collection<PeerId> peers) {
        return peers.stream().map(PeerIds::address).sorted().toList();
    }

    public static Configuration bootstrappers(List<String> voters, List<String> learners) {
        Configuration configuration = new Configuration();
        voters.forEach(address -> configuration.addPeer(peer(address, BOOTSTRAPPER)));
        learners.forEach(address -> configuration.addLearner(peer(address, BOOTSTRAPPER)));
        return configuration;
    }

    /** The peer at an address, whatever its identity. */
    public static Optional<PeerId> find(Collection<PeerId> peers, String address) {
        return peers.stream().filter(peer -> address(peer).equals(address)).findFirst();
    }

    /** JRaft's name of a group. */
    public static String groupName(int group) {
        return "tepui-" + group;
    }
}
