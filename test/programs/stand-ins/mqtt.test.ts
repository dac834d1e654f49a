/** The MQTT broker: messages get through, and sessions survive a restart if they are on disk. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect as connectSocket, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect, type MqttClient } from 'mqtt';
import { expect, test, vi } from 'vitest';
import { DOOR } from '../../../sim/programs/node/door.ts';
import { mqttOptions, type MqttOptions } from '../../../sim/programs/stand-ins/mqtt/options.ts';
import { start } from '../../../sim/programs/stand-ins/mqtt/start.ts';
import { slow } from '../../helpers/slow.ts';
import { needs } from '../../helpers/needs.ts';

/** A client, with all messages that it has received since it connected. */
interface Guest {
  readonly client: MqttClient;
  readonly heard: string[];
}

async function withBroker(
  options: MqttOptions,
  body: (enter: (clientId: string) => Promise<Guest>, port: number) => Promise<void>,
): Promise<void> {
  const server = await start({ ...mqttOptions.parse(options), port: 0 });
  if (!server.listening) await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const clients: MqttClient[] = [];
  try {
    await body(async (clientId) => {
      const client = connect({ host: '127.0.0.1', port, clientId, clean: false });
      clients.push(client);
      const heard: string[] = [];
      client.on('message', (topic, payload) => heard.push(`${topic} ${payload.toString()}`));
      await new Promise((resolve) => client.once('connect', resolve));
      return { client, heard };
    }, port);
  } finally {
    for (const client of clients) await client.endAsync(true);
    server.close();
  }
}

slow('a message reaches the subscribers of its topic', async () => {
  await withBroker({}, async (enter) => {
    const [reader, writer] = [await enter('reader'), await enter('writer')];
    await reader.client.subscribeAsync('rooms/+/heat', { qos: 1 });
    await writer.client.publishAsync('rooms/7/light', 'on', { qos: 1 });
    await writer.client.publishAsync('rooms/7/heat', '21', { qos: 2 });
    await expect.poll(() => reader.heard).toEqual(['rooms/7/heat 21']);
  });
});

test.each([
  ['disk', ['orders 2', 'status on', 'end here']],
  ['memory', ['end here']],
] as const)('after a restart, sessions in %s give %j', async (sessions, expected) => {
  if (sessions === 'disk') needs('fsync of a folder', process.platform !== 'win32');
  const directory = mkdtempSync(join(tmpdir(), 'mqtt-'));
  try {
    await withBroker({ sessions, directory }, async (enter) => {
      const reader = await enter('reader');
      await reader.client.subscribeAsync('orders', { qos: 1 });
      await reader.client.endAsync();
      const writer = await enter('writer');
      await writer.client.publishAsync('orders', '2', { qos: 1 });
      await writer.client.publishAsync('status', 'on', { qos: 1, retain: true });
    });
    await withBroker({ sessions, directory }, async (enter) => {
      const { client, heard } = await enter('reader');
      await client.subscribeAsync('status', { qos: 1 });
      await client.subscribeAsync('end', { qos: 1 });
      await client.publishAsync('end', 'here', { qos: 1 });
      await expect.poll(() => heard).toContain('end here');
      expect(heard).toEqual(expected);
    });
  } finally {
    rmSync(directory, { recursive: true });
  }
});

test('several messages of QoS 2 that wait for a client all reach it', async () => {
  await withBroker({}, async (enter) => {
    const [reader, writer] = [await enter('reader'), await enter('writer')];
    await reader.client.subscribeAsync('n', { qos: 2 });
    await reader.client.endAsync();
    for (const text of ['1', '2', '3']) await writer.client.publishAsync('n', text, { qos: 2 });
    const { heard } = await enter('reader');
    await expect.poll(() => heard).toEqual(['n 1', 'n 2', 'n 3']);
  });
});

test('MQTT 5 is reported as not simulated, not as a misuse', async () => {
  const observe = vi.fn<(view: object) => void>();
  vi.stubGlobal(DOOR, { observe });
  try {
    await withBroker({}, async (_enter, port) => {
      const client = connect({ host: '127.0.0.1', port, protocolVersion: 5 });
      await new Promise((closed) => client.on('error', () => {}).once('close', () => closed(0)));
      await client.endAsync(true);
    });
  } finally {
    vi.unstubAllGlobals();
  }
  expect(observe.mock.calls).toEqual([[{ notSimulated: 'MQTT 5 is not simulated' }]]);
});

test('a malformed packet is logged as misuse', async () => {
  const complaint = vi.spyOn(console, 'error').mockReturnValue();
  try {
    await withBroker({}, async (_enter, port) => {
      const socket = connectSocket(port, '127.0.0.1');
      socket.write('GET / HTTP/1.1\r\n\r\n');
      await once(socket.resume(), 'close');
      expect(complaint.mock.calls.join()).toContain('sent an invalid MQTT packet');
    });
  } finally {
    complaint.mockRestore();
  }
});
