- message: Backups are made at the times of the schedule.
  reason: Scheduled
  warning: false
