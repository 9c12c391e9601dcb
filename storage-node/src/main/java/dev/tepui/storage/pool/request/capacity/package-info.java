/**
 * Enforces the throughput limits of tables with distributed token buckets: one coordinator holds the budgets of the
 * whole pool, and each node has a share of them. See docs/decisions/capacity.md.
 */
package dev.tepui.storage.pool.request.capacity;
