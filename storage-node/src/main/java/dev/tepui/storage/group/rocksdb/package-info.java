/** The RocksDB settings that the store and the Raft log share. */
package dev.tepui.storage.group.rocksdb;
