/** The client and the server of the link between regions, and the encoding of their messages. */
package dev.tepui.storage.feature.region.link;
