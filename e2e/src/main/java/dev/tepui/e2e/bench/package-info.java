/** Whole-system benchmarks: Tepui beside a bare echo server and raw JRaft, in one run, printed as ratios. */
package dev.tepui.e2e.bench;
