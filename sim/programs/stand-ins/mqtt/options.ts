/** The options of the MQTT broker. */
import { z } from 'zod';

export const mqttOptions = z.strictObject({
  port: z.int().min(1).max(65_535).default(1883).describe('The port to listen on.'),
  sessions: z
    .enum(['memory', 'disk'])
    .default('memory')
    .describe(
      'Where subscriptions, retained and in-flight messages are stored. A restart loses memory.',
    ),
  directory: z.string().default('.').describe('The folder for the session file.'),
});

export type MqttOptions = z.input<typeof mqttOptions>;
/** The options with their defaults, as the program receives them. */
export type MqttSettings = z.output<typeof mqttOptions>;
