package dev.tepui.storage.model.command;

import java.util.UUID;

/**
 * A command with the metadata that makes it safe to retry. All attempts of one request carry the same values.
 *
 * @param id identifies retries of the request
 * @param baseIndex a log index that the group had applied before the first attempt. The state machine remembers
 *     outcomes for a bounded number of entries. It rejects a request with an older base index, because it can no longer
 *     determine whether the request was applied
 * @param atMillis the creation time, epoch milliseconds by the proposer's estimate of the pool's time
 * @param attempt the attempt of the originating client, which may retry through another node; null if there is no
 *     client
 */
public record Request(UUID id, long baseIndex, long atMillis, Attempt attempt, Command command) {}
