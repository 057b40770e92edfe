timezone: UTC
secret: 'plum ferry anvil moss'
late: {percent_per_day: 10}
exercises:
  00a: {points: 100, deadline: 2025-11-03 23:59, closes: 2025-11-08 23:59}
  00b: {points: 100, closes: 2025-11-15 23:59, worksheet: in/Grades-quiz.csv}
