/** Plans for Backup and BackupSchedule resources. */
package dev.tepui.operator.plan.backup;
