/** What scenarios share: profiles, the warm-up and the clients that observe latency. */
package dev.tepui.e2e.bench.run;
