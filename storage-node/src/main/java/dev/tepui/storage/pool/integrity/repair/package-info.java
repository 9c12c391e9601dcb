/** Checks a member's files, and repairs damaged replicas from other members. See docs/decisions/integrity.md. */
package dev.tepui.storage.pool.integrity.repair;
