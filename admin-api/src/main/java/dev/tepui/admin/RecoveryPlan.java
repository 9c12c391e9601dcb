package dev.tepui.admin;

import java.util.List;
import java.util.SortedMap;

/**
 * A confirmed forced recovery, as members receive and report it.
 *
 * @param members the hosts that take part; every other member is fenced
 * @param survivors for each group without quorum, the host whose replica continues
 * @param placement the newest {@link QuorumState#placement}
 */
public record RecoveryPlan(long epoch, List<String> members, SortedMap<Integer, String> survivors, String placement) {}
