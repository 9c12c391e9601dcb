/** Plans for who may reach a pool: keys, certificates, credentials, tenants and peer regions. */
package dev.tepui.operator.plan.access;
