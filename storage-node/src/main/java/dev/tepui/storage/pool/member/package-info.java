/** The members of a pool: their replicas, their messages and their load. */
package dev.tepui.storage.pool.member;
