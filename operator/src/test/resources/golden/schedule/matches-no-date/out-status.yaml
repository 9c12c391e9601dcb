conditions:
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: "schedule: \"0 0 30 2 *\" matches no date, so no backup would ever be made. Correct the day or the month."
  observedGeneration: 1
  reason: InvalidSchedule
  status: "False"
  type: Ready
- lastTransitionTime: 2026-11-23T12:00:00Z
  message: "schedule: \"0 0 30 2 *\" matches no date, so no backup would ever be made. Correct the day or the month."
  observedGeneration: 1
  reason: InvalidSchedule
  status: "True"
  type: Stalled
observedGeneration: 1
