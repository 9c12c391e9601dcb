/** The kinds of messages between members, and their dispatch to the subsystems that handle them. */
package dev.tepui.storage.pool.member.message;
