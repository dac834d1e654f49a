/** Entry point of the MQTT broker. The first argument holds its options, as JSON. */
import type { MqttSettings } from './options.ts';
import { start } from './start.ts';

const given = JSON.parse(process.argv[2] ?? '{}') as Partial<MqttSettings>;
void start({ port: 1883, sessions: 'memory', directory: '.', ...given });
