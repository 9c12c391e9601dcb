conditions:
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: Backups are made at the times of the schedule.
  observedGeneration: 1
  reason: Scheduled
  status: "True"
  type: Ready
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: "Backups are not verified: the verification needs the table name orders-nightly-proof, which another table uses. Rename the BackupSchedule, or delete that table."
  observedGeneration: 1
  reason: NameInUse
  status: "False"
  type: BackupsVerified
lastBackup: orders-nightly-20261123-0230
lastBackupDateTime: 2026-11-23T02:30:03Z
lastScheduleDateTime: 2026-11-23T02:30:00Z
nextScheduleDateTime: 2026-11-24T02:30:00Z
observedGeneration: 1
