package dev.tepui.admin;

/**
 * A pool's settings for deleting expired items.
 *
 * @param sweepRate the maximum number of items per second that all members together delete
 * @param paused whether deletion is paused
 */
public record SweepSettings(int sweepRate, boolean paused) {}
