/** Collects results, checks them against the performance targets, and renders them as Markdown. */
package dev.tepui.e2e.bench.report;
