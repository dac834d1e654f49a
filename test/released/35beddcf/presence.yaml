name: a guest must be present only once
programs:
  room: { run: ./room.mjs }
  guest: { run: ./guest.mjs }
always: ./rules.mjs
faults: { one-sided-break: [guest] }
duration: 3s
