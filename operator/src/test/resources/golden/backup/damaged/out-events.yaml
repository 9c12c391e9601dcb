- message: The table can be restored from the backup.
  reason: Available
  warning: false
