/** Lambda's event format and handler responses, and the Lambda Runtime API from which functions pull their events. */
package dev.tepui.storage.feature.sink.lambda;
