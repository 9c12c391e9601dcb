package dev.tepui.admin;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * The member list that the operator sends to a pool.
 *
 * @param members all members as {@code zone/host,…} in zone-major order
 * @param cells the number of cells that should hold replication groups; any cells beyond it are drained
 * @param replaces the present list, if {@code members} has other zones or hosts; null if only the cells change
 */
public record PoolMembers(
        String members,
        int cells,
        @JsonInclude(JsonInclude.Include.NON_NULL) String replaces) {}
