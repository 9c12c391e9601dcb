/** Files that Kubernetes mounts into the node's pod, and replaces while the node runs. */
package dev.tepui.storage.mounted;
