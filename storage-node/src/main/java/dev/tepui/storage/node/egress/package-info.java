/** The proxy and the trusted CAs of a member's connections to other systems. */
package dev.tepui.storage.node.egress;
