# yaml-language-server: $schema=../../schema/scenario.schema.json
name: socket.io with connection state recovery
programs:
  server: { run: ./socket-io/server.js }
  app: { run: ./socket-io/app.js }
always: ./socket-io/rules.js
faults: [break]
duration: 10s
