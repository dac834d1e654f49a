# yaml-language-server: $schema=../../schema/scenario.schema.json
name: a sensor publishes to a broker with the MQTT.js package
description: A search finds a dropped connection after which a message is lost.
programs:
  broker: { run: mqtt }
  sensor: { run: ./mqtt/sensor.ts }
always: ./mqtt/rules.ts
faults: [kill, break, partition, pause]
duration: 2s
seed: 1
