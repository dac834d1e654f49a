/** Publishes with QoS 1 and 2, and shows the acknowledged ones that have not arrived. */
import { setTimeout as sleep } from 'node:timers/promises';
import mqtt from 'mqtt';
import { observe } from 'schism/observe';

// With `resubscribe`, MQTT.js does not send a subscription that it believes to have.
const options = { clean: false, keepalive: 2, connectTimeout: 2000, resubscribe: false };
const open = (clientId: string) =>
  mqtt.connect('mqtt://broker', { clientId, ...options }).on('error', () => {});
const [reader, writer] = [open('reader'), open('writer')];
const acknowledged: string[] = [];
const received = new Set<string>();
const show = () => {
  const missing = acknowledged.filter((one) => !received.has(one));
  observe({ missing: missing.join(), acknowledged: acknowledged.length });
};

reader.on('message', (_topic, payload) => {
  received.add(payload.toString());
  show();
});
const subscribe = () => reader.subscribeAsync('numbers', { qos: 2 });
while (!(await subscribe().then(Boolean, () => false))) await sleep(500);
while (acknowledged.length < 20) {
  const number = String(acknowledged.length);
  const qos = acknowledged.length % 2 === 0 ? 1 : 2;
  const isSent = await writer.publishAsync('numbers', number, { qos }).then(Boolean, () => false);
  if (isSent) acknowledged.push(number);
  show();
  await sleep(300);
}
