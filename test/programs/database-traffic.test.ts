/** The decoders of MySQL and MongoDB. */
import { serialize } from 'bson';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { StreamDecoder } from '../../sim/programs/wire/index.ts';
import { login, packetOf } from '../../sim/programs/stand-ins/real/mysql-protocol.ts';
import { slow } from '../helpers/slow.ts';

type Talk = readonly (readonly [up: boolean, bytes: Buffer])[];

const packets = (first: number, ...payloads: string[]) =>
  Buffer.concat(payloads.map((text, i) => packetOf(first + i, Buffer.from(text, 'latin1'))));
const COLUMN = '\x03def\0\0\0\x01n\0\x0c\x3f\0\0\0\0\0\x03\0\0\0\0\0';
const [OK, EOF] = ['\0\0\0\x02\0\0\0', '\xfe\0\0\x02\0'];
const mysql: Talk = [
  [false, packets(0, '\n10.11.0-MariaDB\0')],
  [true, login('app', 'mysql_native_password')],
  [false, packets(2, OK)],
  [true, packets(0, '\x03SELECT  n\nFROM t')],
  [false, packets(1, '\x01', COLUMN, EOF, '\x017', EOF)],
  [true, packets(0, '\x16SELECT ? + ?')],
  [false, packets(1, '\0\x05\0\0\0\x01\0\x02\0\0\0\0')],
  [true, packets(0, '\x17\x05\0\0\0\0\x01\0\0\0\x02\x01\x01\0\x06\0\xff')],
  [false, packets(1, '\x01', COLUMN, EOF, '\0\0\x09\0\0\0', EOF)],
  [true, packets(0, '\x03COMMIT')],
  [false, packets(1, '\xff\xbd\x04#40001Deadlock found')],
];

function message(id: number, repliesTo: number, body: object): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(21), serialize(body)]);
  [bytes.length, id, repliesTo, 2013].forEach((value, i) => bytes.writeInt32LE(value, 4 * i));
  return bytes;
}
const mongodb: Talk = [
  [true, message(1, 0, { find: 't', filter: { n: 1 }, lsid: 9, $db: 'app' })],
  [false, message(7, 1, { cursor: { firstBatch: [{ n: 1 }] }, ok: 1 })],
  [true, message(2, 0, { createUser: 'u', pwd: 'secret' })],
  [false, message(8, 2, { errmsg: 'not primary', ok: 0 })],
];

function textsOf(talk: Talk, piece: number): string[] {
  const decoder = new StreamDecoder();
  const all = talk.flatMap(([up, bytes]) =>
    [bytes.subarray(0, piece), bytes.subarray(piece)].flatMap((part) =>
      decoder.read(part.toString('latin1'), up),
    ),
  );
  return all.filter(({ isRoutine }) => !isRoutine).map(({ text }) => text());
}

test.each([20, 999])('requests and replies are decoded, in pieces of %i bytes', (piece) => {
  expect(textsOf(mysql, piece)).toEqual([
    'SELECT n FROM t',
    '{"n":7}',
    'OK',
    'SELECT ? + ? [-1,null]',
    '{"n":9}',
    'COMMIT',
    'ERROR Deadlock found',
  ]);
  expect(textsOf(mongodb, piece)).toEqual([
    'find t {"filter":{"n":1}}',
    '[{"n":1}]',
    'createUser u',
    'not primary',
  ]);
});

slow('damaged traffic throws no error', () => {
  const damage = fc.array(fc.tuple(fc.nat(10), fc.nat(60), fc.nat(255)), { maxLength: 6 });
  const property = fc.property(fc.constantFrom(mysql, mongodb), damage, (talk, changes) => {
    const copy = talk.map(([up, bytes]) => [up, Buffer.from(bytes)] as const);
    for (const [i, at, byte] of changes)
      copy[i % copy.length]?.[1].set([byte], at % (copy[i % copy.length]?.[1].length ?? 1));
    expect(textsOf(copy, 999)).toBeInstanceOf(Array);
  });
  fc.assert(property, { seed: 1, numRuns: 400 });
});
