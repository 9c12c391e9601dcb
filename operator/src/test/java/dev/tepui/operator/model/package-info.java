/** A model of Kubernetes and of the members, in which the decisions of the operator meet mistakes and disasters. */
package dev.tepui.operator.model;
