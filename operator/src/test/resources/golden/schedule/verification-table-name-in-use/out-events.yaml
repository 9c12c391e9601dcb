- message: Backups are made at the times of the schedule.
  reason: Scheduled
  warning: false
- message: "Backups are not verified: the verification needs the table name orders-nightly-proof, which another table uses. Rename the BackupSchedule, or delete that table."
  reason: NameInUse
  warning: true
