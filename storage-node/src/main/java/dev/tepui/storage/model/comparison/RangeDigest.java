package dev.tepui.storage.model.comparison;

import dev.tepui.storage.model.item.Bytes;
import java.util.SortedMap;

/**
 * The digest of a replica's records in one range. The records determine where the range ends, so equal replicas return
 * equal digests.
 *
 * @param end the first key after the range
 * @param hash the SHA-256 of all keys and values
 * @param records the SHA-256 of each value; empty unless they were requested
 */
public record RangeDigest(StateKey end, Bytes hash, SortedMap<StateKey, Bytes> records) {}
