/** MQTT 3.1.1 and 5: packets by type, topic and payload. */
import { joined, LONGEST_BODY, numberAt, shortText, textOf } from './message.ts';
import type { Reader, DecodedMessage } from './message.ts';

const names: readonly string[] = [
  '',
  'CONNECT',
  'CONNACK',
  'PUBLISH',
  'PUBACK',
  'PUBREC',
  'PUBREL',
  'PUBCOMP',
  'SUBSCRIBE',
  'SUBACK',
  'UNSUBSCRIBE',
  'UNSUBACK',
  'PINGREQ',
  'PINGRESP',
  'DISCONNECT',
  'AUTH',
];
const fromClients = ['CONNECT', 'SUBSCRIBE', 'UNSUBSCRIBE', 'PINGREQ'];
const fromServers = ['CONNACK', 'SUBACK', 'UNSUBACK', 'PINGRESP'];
/** The standard fixes the flags: 2 for these types, and 0 for all others except PUBLISH. */
const flagged = ['PUBREL', 'SUBSCRIBE', 'UNSUBSCRIBE'];

export const readMqtt: Reader = (data, up, most) => {
  const all: DecodedMessage[] = [];
  let place = 0;
  while (place < data.length) {
    const packet = packetAt(data, place, up);
    if (packet === null) return null;
    if (all.length < most) all.push(packet.message);
    place = packet.next;
  }
  return all.length === 0 ? null : all;
};

function packetAt(data: string, place: number, up: boolean) {
  const first = data.charCodeAt(place);
  const name = names[first >> 4] as string;
  const flags = first & 15;
  const size = lengthAt(data, place + 1);
  if (name === '' || size === null || size.next + size.value > data.length) return null;
  if ((up ? fromServers : fromClients).includes(name)) return null;
  if (name !== 'PUBLISH' && flags !== (flagged.includes(name) ? 2 : 0)) return null;
  const next = size.next + size.value;
  const message = decodeOne(name, data.slice(size.next, next), flags);
  return message === null ? null : { message, next };
}

/** Reads a variable-length integer: seven bits in each byte, least significant first. */
function lengthAt(data: string, place: number): { value: number; next: number } | null {
  let value = 0;
  for (let i = 0; i < 4 && place + i < data.length; i++) {
    const byte = data.charCodeAt(place + i);
    value += (byte & 127) * 128 ** i;
    if (byte < 128) return { value, next: place + i + 1 };
  }
  return null;
}

function decodeOne(name: string, body: string, flags: number): DecodedMessage | null {
  const decoded = (
    part: DecodedMessage['part'],
    words: string,
    isRoutine = false,
  ): DecodedMessage => ({
    name,
    words,
    text: () => joined(name, words, detailOf(name, body, flags)),
    part,
    isRoutine,
  });
  switch (name) {
    case 'CONNECT':
      return ['\0\u0004MQTT', '\0\u0006MQIsdp'].some((name) => body.startsWith(name))
        ? decoded('ask', '')
        : null;
    case 'CONNACK': {
      const code = body.charCodeAt(1);
      if (body.length < 2) return null;
      return code === 0
        ? decoded('answer', '')
        : { ...decoded('answer', `refused: ${code}`), isError: true };
    }
    case 'PUBLISH': {
      const topic = stringAt(body, 0);
      return topic === null || flags >> 1 === 3 ? null : decoded('notice', topic);
    }
    case 'SUBSCRIBE':
    case 'UNSUBSCRIBE': {
      const topics = topicsOf(body, name === 'SUBSCRIBE' ? 1 : 0);
      return topics === null ? null : decoded('ask', topics.join(' '));
    }
    case 'SUBACK':
    case 'UNSUBACK':
      return body.length < 2 ? null : decoded('answer', '');
    case 'PINGREQ':
    case 'PINGRESP':
      return body === '' ? decoded('notice', '', true) : null;
    default:
      // Acknowledgements are short, so a long one is other data that only looks like MQTT.
      return body.length > 4 ? null : decoded('notice', '', name === 'AUTH');
  }
}

/** What decides whether a message can be lost or duplicated: session, QoS and packet id. */
function detailOf(name: string, body: string, flags: number): string {
  if (name === 'CONNECT') {
    const isClean = (body.charCodeAt(numberAt(body, 0, 2) + 3) & 2) !== 0;
    return isClean ? '(clean session)' : '(persistent session)';
  }
  if (name === 'CONNACK') return (body.charCodeAt(0) & 1) === 0 ? '' : '(session present)';
  if (name !== 'PUBLISH') {
    return name.startsWith('PUB') && body.length >= 2 ? `(id ${numberAt(body, 0, 2)})` : '';
  }
  const qos = (flags >> 1) & 3;
  const afterTopic = 2 + numberAt(body, 0, 2);
  const notes = [
    qos === 0 ? 'QoS 0' : `QoS ${qos}, id ${numberAt(body, afterTopic, 2)}`,
    ...((flags & 8) === 0 ? [] : ['redelivery']),
    ...((flags & 1) === 0 ? [] : ['retained']),
  ];
  return joined(payloadText(body.slice(afterTopic + (qos === 0 ? 0 : 2))), `(${notes.join(', ')})`);
}

/** Version 5 has properties before the payload, and a packet does not state its version. */
function payloadText(rest: string): string {
  const properties = textOf(rest) === null ? lengthAt(rest, 0) : null;
  const start = properties === null ? 0 : properties.next + properties.value;
  const isVersion5 = start <= rest.length && textOf(rest.slice(start)) !== null;
  return shortText(isVersion5 ? rest.slice(start) : rest, LONGEST_BODY);
}

function stringAt(body: string, place: number): string | null {
  if (place + 2 > body.length) return null;
  const length = numberAt(body, place, 2);
  const bytes = body.slice(place + 2, place + 2 + length);
  if (length === 0 || bytes.length < length || textOf(bytes) === null) return null;
  return shortText(bytes, 60);
}

/** The topics follow the packet id. In version 5, properties come between the two. */
function topicsOf(body: string, options: number): string[] | null {
  const properties = lengthAt(body, 2);
  return (
    topicsFrom(body, 2, options) ??
    (properties === null ? null : topicsFrom(body, properties.next + properties.value, options))
  );
}

function topicsFrom(body: string, start: number, options: number): string[] | null {
  const topics: string[] = [];
  let place = start;
  while (place < body.length) {
    const topic = stringAt(body, place);
    if (topic === null) return null;
    topics.push(topic);
    place += 2 + numberAt(body, place, 2) + options;
  }
  return place === body.length && topics.length > 0 ? topics : null;
}
