/** Plans for a pool's members: bootstrap, rolling restarts, scaling, volumes, zones and recovery. */
package dev.tepui.operator.plan.pool;
