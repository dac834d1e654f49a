/** The data on connections is decoded to readable text, whatever arrives. */
import * as fc from 'fast-check';
import { generate } from 'mqtt-packet';
import { serialize } from 'pg-protocol';
import { expect, test } from 'vitest';
import { StreamDecoder } from '../../sim/programs/wire/index.ts';
import { describePart, nameOfPart } from '../../sim/programs/wire/parts.ts';
import { slow } from '../helpers/slow.ts';

const latin = (bytes: Uint8Array | string) => Buffer.from(bytes).toString('latin1');

/** The name and the description of the event. */
function label(data: Uint8Array | string, up: boolean): string {
  const part = { items: [latin(data)], up };
  return `${nameOfPart(part)} ${describePart(part)}`.trimEnd();
}
const asked = (data: Uint8Array | string) => label(data, true);
const answered = (data: Uint8Array | string) => label(data, false);

const command = (...words: string[]) =>
  `*${words.length}\r\n` +
  words.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join('');

test('Redis is shown as commands and the values of replies', () => {
  expect(asked(command('set', 'city', 'Köln'))).toBe('SET city Köln');
  expect(asked(command('eval', 'return redis.call("get", KEYS[1])', '1', 'x'))).toBe('EVAL … 1 x');
  expect(asked(command('evalsha', 'e5a3'.padEnd(40, '0'), '0'))).toBe('EVALSHA e5a3 0');
  expect(asked(command('get', 'a') + command('get', 'b'))).toBe('GET a | GET b');
  expect(asked(command('mset', ...'a 1 b 2 c 3 d 4 e 5 f 6'.split(' ')))).toBe(
    'MSET a 1 b 2 c 3 d 4 e … 3 more',
  );
  expect(answered('$5\r\nhello\r\n')).toBe('Reply "hello"');
  expect(answered('$-1\r\n')).toBe('Reply nil');
  expect(answered('*2\r\n:1\r\n*1\r\n+OK\r\n')).toBe('Reply [:1, [+OK]]');
  expect(answered('-WRONGTYPE it is a list\r\n')).toBe('Reply -WRONGTYPE it is a list');
  expect(answered(Buffer.from('$3\r\n\xff\x00\x01\r\n', 'latin1'))).toBe('Reply 3 bytes');
});

test('HTTP is shown as method, path and status', () => {
  expect(asked('GET /orders?of=7 HTTP/1.1\r\nhost: shop\r\n\r\n')).toBe('GET /orders?of=7');
  const posted = 'POST /orders HTTP/1.1\r\nHost: shop\r\nContent-Length: 8\r\n\r\n{"id":7}';
  expect(asked(posted)).toBe('POST /orders (8 bytes)');
  expect(answered('HTTP/1.1 503 Service Unavailable\r\n\r\n')).toBe('503 Service Unavailable');
});

test('MQTT is shown as packet and topic, in both of its versions', () => {
  for (const protocolVersion of [4, 5] as const) {
    const bytes = (packet: Parameters<typeof generate>[0]) => generate(packet, { protocolVersion });
    const publish = { cmd: 'publish', topic: 'home/1', payload: 'warm' } as const;
    const one = { ...publish, qos: 1, messageId: 7, dup: false, retain: false } as const;
    expect(asked(bytes(one))).toBe('PUBLISH home/1');
    expect(answered(bytes({ ...one, qos: 0 }))).toBe('PUBLISH home/1');
    const subscriptions = [
      { topic: 'home/#', qos: 1 as const },
      { topic: 'car', qos: 0 as const },
    ];
    expect(asked(bytes({ cmd: 'subscribe', messageId: 9, subscriptions }))).toBe(
      'SUBSCRIBE home/# car',
    );
    expect(answered(bytes({ cmd: 'puback', messageId: 7 }))).toBe('PUBACK');
    expect(asked(bytes({ cmd: 'pingreq' }))).toBe('PINGREQ');
  }
});

test('Postgres is shown as queries and their results', () => {
  expect(asked(serialize.startup({ user: 'ada' }))).toBe('Startup');
  expect(asked(serialize.query('select *\n  from orders'))).toBe('Query select * from orders');
  const bound = Buffer.concat([
    serialize.parse({ name: '', text: 'insert into t values ($1, $2)', types: [] }),
    serialize.bind({ values: ['7', null] }),
    serialize.execute(),
    serialize.sync(),
  ]);
  expect(asked(bound)).toBe('Query insert into t values ($1, $2) [7, null]');
  const message = (tag: string, body: string) => {
    const length = Buffer.alloc(4);
    length.writeUInt32BE(body.length + 4);
    return `${tag}${length.toString('latin1')}${body}`;
  };
  const done = message('C', 'SELECT 1\0') + message('Z', 'I');
  expect(answered(Buffer.from(done, 'latin1'))).toBe('Result 1 row');
  const refused = message('E', 'SERROR\0C23505\0Mduplicate key\0\0') + message('Z', 'E');
  expect(answered(Buffer.from(refused, 'latin1'))).toBe('Result ERROR duplicate key');
});

test('WebSocket is shown as opcode and length, masked or not', () => {
  const long = Buffer.alloc(70_010);
  long.set([0x82, 127, 0, 0, 0, 0, 0, 1, 0x11, 0x70]);
  expect(asked(Buffer.from([0x81, 0x85, 1, 2, 3, 4, 105, 103, 111, 104, 110]))).toBe(
    'text 5 bytes',
  );
  expect(answered(long)).toBe('binary 70000 bytes');
  expect(answered(Buffer.from([0x89, 0]))).toBe('ping 0 bytes');
});

test('other text is shown as its first line, and binary data as its length', () => {
  expect(asked('hello there\nsecond line')).toBe('Data hello there');
  expect(answered(Buffer.from([0, 255, 3]))).toBe('Data 3 bytes');
});

/** What a story shows of a connection on which client and server take turns. */
function conversation(...turns: (Uint8Array | string)[]): string[] {
  const decoder = new StreamDecoder();
  return turns.flatMap((data, i) =>
    decoder.read(latin(data), i % 2 === 0).map(({ text }) => text()),
  );
}

test('a story shows HTTP bodies and own headers, but no credentials', () => {
  const policies = 'Cross-Origin-Opener-Policy: same-origin\r\nX-Frame-Options: DENY';
  const headers = `Host: a\r\n${policies}\r\nAuthorization: Bearer x\r\nIdempotency-Key: 7`;
  const head = 'HTTP/1.1 201 Created\r\nETag: W/"4"\r\nTransfer-Encoding: chunked';
  const chunked = `${head}\r\n\r\n2\r\npa\r\n2\r\nid\r\n0\r\n\r\n`;
  const posted = `POST /pay HTTP/1.1\r\n${headers}\r\nContent-Length: 7\r\n\r\n{"n":1}`;
  expect(conversation(posted, chunked)).toEqual([
    'POST /pay [Idempotency-Key: 7] {"n":1}',
    '201 paid',
  ]);
  expect(conversation(command('auth', 'secret'), '+OK\r\n')).toEqual(['auth', 'OK']);
});

test('a story shows WebSocket text, also when it comes with the upgrade', () => {
  const upgrade = Buffer.from('HTTP/1.1 101 Switching\r\n\r\n\x81\x02hi', 'latin1');
  const masked = Buffer.from([0x81, 0x85, 1, 2, 3, 4, 105, 103, 111, 104, 110]);
  const close = Buffer.from([0x88, 2, 3, 233]);
  expect(conversation('GET / HTTP/1.1\r\n\r\n', upgrade, masked, close).slice(2)).toEqual([
    'WebSocket hi',
    'WebSocket hello',
    'WebSocket close 1001',
  ]);
});

test('a story shows the rows of Postgres and the payloads of MQTT', () => {
  const result = 'D\0\0\0\x12\0\x02\0\0\0\x017\0\0\0\x03AdaC\0\0\0\x0dSELECT 1\0';
  const [startup, ready] = [serialize.startup({ user: 'a' }), 'Z\0\0\0\x05I'];
  const lines = conversation(startup, ready, serialize.query('select 1'), result + ready);
  expect(lines.slice(2)).toEqual(['select 1', '1 row (7, Ada)']);
  for (const protocolVersion of [4, 5] as const) {
    const connect = generate({ cmd: 'connect', clientId: 'a', clean: false, protocolVersion });
    const flags = { qos: 1, messageId: 7, dup: true, retain: false } as const;
    const publish = { cmd: 'publish', topic: 'home', payload: 'warm', ...flags } as const;
    expect(conversation(connect, generate(publish, { protocolVersion }))).toEqual([
      'CONNECT (persistent session)',
      'PUBLISH home warm (QoS 1, id 7, redelivery)',
    ]);
  }
});

slow('any data gets a one-word name and a short line of text (seed 5)', () => {
  const samples = [
    command('set', 'a', '1'),
    '*2\r\n$3\r\nfoo\r\n*1\r\n:1\r\n',
    'HTTP/1.1 200 OK\r\n\r\n{}',
    latin(generate({ cmd: 'subscribe', messageId: 9, subscriptions: [{ topic: 'a', qos: 0 }] })),
    latin(serialize.bind({ values: ['7'] })),
    latin(serialize.query('select 1')),
  ];
  const broken = fc
    .tuple(fc.constantFrom(...samples), fc.nat(40), fc.string({ unit: 'binary', maxLength: 6 }))
    .map(([text, at, noise]) => text.slice(0, at) + latin(noise) + text.slice(at + noise.length));
  const bytes = fc.uint8Array({ maxLength: 40 }).map(latin);
  fc.assert(
    fc.property(fc.oneof(broken, bytes), fc.boolean(), (data, up) => {
      const part = { items: [data], up };
      expect(nameOfPart(part)).toMatch(/^[\w.-]+$/);
      expect(describePart(part)).toMatch(/^[^\p{C}]{0,2000}$/u);
      for (const first of ['', ...samples]) {
        expect(conversation(first, data, data).join()).toMatch(/^[^\p{C}]{0,2000}$/u);
      }
    }),
    { seed: 5, numRuns: 500 },
  );
});

test('a story omits a TLS handshake, also when it arrives in pieces', () => {
  const decoder = new StreamDecoder();
  const pieces = ['\x16TLS{"versions":', '[]}\n', '\x16TLS{}\nGET /a HTTP/1.1\r\n\r\n'];
  expect(pieces.map((piece) => decoder.read(piece, true).length)).toEqual([0, 0, 1]);
  expect(decoder.isHttp).toBe(true);
});
