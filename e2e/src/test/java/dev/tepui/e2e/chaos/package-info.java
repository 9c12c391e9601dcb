/** A seeded test of real members under requests at the limits of DynamoDB, restarts and disk faults. */
package dev.tepui.e2e.chaos;
