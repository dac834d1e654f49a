# yaml-language-server: $schema=../../../schema/scenario.schema.json
name: a sensor publishes to a broker with the MQTT.js package
description: A search finds a dropped connection after which a message is lost.
programs:
  broker: { run: mqtt }
  sensor: { run: ../mqtt/sensor.ts }
always: ../mqtt/rules.ts
duration: 2s
cluster_config:
  nodes: 2
network_assumptions:
  loss: 0
  duplicate: 0
  partition_probability: 0
disk:
  sync_ms: 0
seed: 1/6
schedule:
  - deliver broker<-sensor Connect
  - deliver sensor<-broker Accept
  - deliver broker<-sensor CONNECT
  - deliver sensor<-broker CONNACK
  - break sensor
  - fire sensor wake
  - deliver sensor<-broker Reset
after_schedule: stop
expect:
  always/a-message-is-sent-until-the-broker-has-it: violates
