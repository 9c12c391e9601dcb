/**
 * Transactions across groups, by two-phase commit with the decision stored in one of the groups
 * (docs/decisions/transactions.md). This package drives the protocol; the groups' side is in {@code statemachine}.
 */
package dev.tepui.storage.pool.request.transaction;
