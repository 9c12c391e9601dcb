/** Turns the Markdown tables of a benchmark, or of the manual, into CSV files and SVG charts. */
package dev.tepui.e2e.bench.chart;
