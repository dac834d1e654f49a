# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a sensor publishes to a broker with the MQTT.js package
description: >
  This run has no faults and passes. A search finds a dropped connection after which a message is
  lost.
programs:
  broker: { run: mqtt }
  sensor: { run: ./mqtt/sensor.ts }
always: ./mqtt/rules.ts
duration: 2s
seed: 1
