package dev.tepui.operator.observe;

import java.time.Duration;

/**
 * The circumstances of a Table's deletion.
 *
 * @param undoPeriod how long the pool keeps a deleted table by default
 * @param isAbandoned whether the Table's sinks have had their time to drain, and delay the deletion of its namespace
 * @param isKept whether the pool keeps the table; read only if it is abandoned
 */
public record ObservedTableDeletion(Duration undoPeriod, boolean isAbandoned, boolean isKept) {}
