- message: "schedule: \"0 0 30 2 *\" matches no date, so no backup would ever be made. Correct the day or the month."
  reason: InvalidSchedule
  warning: true
