package dev.tepui.admin;

/**
 * The member list that the operator sends to a pool.
 *
 * @param members all members as {@code zone/host,…} in zone-major order
 * @param cells the number of cells that should hold replication groups; any cells beyond it are drained
 */
public record PoolMembers(String members, int cells) {}
