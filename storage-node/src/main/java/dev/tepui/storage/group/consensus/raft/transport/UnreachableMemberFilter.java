package dev.tepui.storage.group.consensus.raft.transport;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Marker;

/**
 * Drops the lines that JRaft logs for every group and every attempt to reach a member, while {@link UnreachableMembers}
 * reports that member or a {@code DiskMonitor} reports the cause. All other lines pass, and so does everything if JRaft
 * logs at INFO or below. {@code logback.xml} installs the filter.
 */
public final class UnreachableMemberFilter extends TurboFilter {
    /** How the formats of those lines begin in JRaft 1.4.1. */
    private static final List<String> FAILED_ATTEMPTS = List.of(
            "Fail to check replicator connection to ",
            "Fail to check install snapshot connection to ",
            "Fail to connect ",
            "Fail to init sending channel to ",
            "Fail to start replicator to ",
            "Fail to add a replicator, ",
            "Fail to add a learner replicator, ",
            "Fail to issue RPC to ",
            "Node {} channel init failed, ",
            "Node {} PreVote to ",
            "Node {} RequestVote to ");

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, String format, Object[] arguments, Throwable failure) {
        boolean isFailedAttempt = level.isGreaterOrEqual(Level.WARN)
                && format != null
                && arguments != null
                && logger.getName().startsWith("com.alipay.sofa.jraft.")
                && logger.getEffectiveLevel().isGreaterOrEqual(Level.WARN)
                && FAILED_ATTEMPTS.stream().anyMatch(format::startsWith);
        return isFailedAttempt && (namesUnreachableMember(arguments) || namesDiskFault(arguments))
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    private static boolean namesUnreachableMember(Object[] arguments) {
        for (Object argument : arguments) {
            Object address = argument instanceof PeerId peer ? peer.getEndpoint() : argument;
            if (address instanceof Endpoint && UnreachableMembers.OF_PROCESS.contains(address.toString())) {
                return true;
            }
        }
        return false;
    }

    private static boolean namesDiskFault(Object[] arguments) {
        return Arrays.stream(arguments)
                .anyMatch(argument -> argument instanceof Status status
                        && String.valueOf(status.getErrorMsg()).endsWith(Participation.REASON));
    }
}
