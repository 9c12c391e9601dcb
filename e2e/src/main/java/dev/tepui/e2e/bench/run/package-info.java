/** Measurement methods: profiles, warm-up and alternating turns. */
package dev.tepui.e2e.bench.run;
