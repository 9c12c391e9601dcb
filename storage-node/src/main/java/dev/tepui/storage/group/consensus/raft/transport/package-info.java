/** The connections between members: framing, handshakes, TLS and JRaft's RPC client. */
package dev.tepui.storage.group.consensus.raft.transport;
