/** Plans for Table resources: definitions, restores and deletion. */
package dev.tepui.operator.plan.table;
