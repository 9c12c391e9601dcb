conditions:
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: Backups are made at the times of the schedule.
  observedGeneration: 1
  reason: Scheduled
  status: "True"
  type: Ready
nextScheduleDateTime: 2028-02-29T00:00:00Z
observedGeneration: 1
