/** How stories decode a Postgres connection: one request and one reply for each statement. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { statementText } from '../../../sim/programs/stand-ins/postgres/server/texts.ts';
import { encode, int32 } from '../../../sim/programs/stand-ins/postgres/messages.ts';
import { StreamDecoder } from '../../../sim/programs/wire/index.ts';

const count = (n: number) => Buffer.from([0, n]);
const values = (text: string) => Buffer.concat([count(1), int32(text.length), Buffer.from(text)]);
const execute = (name: string, value: string) => [
  encode('B', '', name, count(0), values(value), count(0)),
  encode('E', '', int32(0)),
];
const READY = encode('Z', Buffer.from('I'));

function connect() {
  const decoder = new StreamDecoder();
  const read = (up: boolean, ...parts: Buffer[]) =>
    decoder.read(Buffer.concat(parts).toString('latin1'), up);
  read(true, int32(9, 196_608), Buffer.from([0]));
  read(false, READY);
  const texts = (up: boolean, ...parts: Buffer[]) => read(up, ...parts).map(({ text }) => text());
  return { read, texts };
}

test('a pipeline of a prepared statement has a reply for each use, however it is split', () => {
  const uses = ['1', '0', '2'].flatMap((value) => execute('s', value));
  const up = Buffer.concat([encode('P', 's', 'SELECT 1 / $1', count(0)), ...uses, encode('S')]);
  const error = encode('E', 'C22012', 'Mdivision by zero', '');
  const down = Buffer.concat([encode('D', values('1')), encode('C', 'SELECT 1'), error, READY]);
  for (let at = 0; at < up.length; at++) {
    const { texts } = connect();
    const cut = (isUp: boolean, bytes: Buffer) =>
      [bytes.subarray(0, at), bytes.subarray(at)].flatMap((part) => texts(isUp, part));
    expect([...cut(true, up), ...cut(false, down)]).toEqual([
      'SELECT 1 / $1 [1]',
      'SELECT 1 / $1 [0]',
      'SELECT 1 / $1 [2]',
      '1 row (1)',
      'ERROR 22012 division by zero',
      'skipped after an error',
    ]);
  }
});

test('savepoints, strings and function bodies do not end a transaction block', () => {
  const { read } = connect();
  const texts = ['begin', 'ROLLBACK TO a', "SELECT '; commit'", 'DO $$ BEGIN NULL; END $$', 'END'];
  const sayings = read(true, ...texts.map((text) => encode('Q', text)));
  const open = sayings.map(({ statement }) => statement?.keepsOpen);
  expect(open).toEqual([true, true, true, true, false]);
});

test('a long statement keeps its condition and its lock', () => {
  const columns = Array.from({ length: 30 }, (_, i) => `"public"."t"."c${i}"`).join(',\n');
  const text = statementText(`SELECT ${columns} FROM "t" WHERE "id" = $1 FOR UPDATE`, [null]);
  expect(text).toMatch(/^SELECT t\.c0, .* … .* FROM t WHERE id = \$1 FOR UPDATE \[null\]$/);
});

test('any messages give lines without control characters', () => {
  const body = fc.uint8Array({ max: 40 }).map((bytes) => Buffer.from(bytes));
  const message = fc.tuple(fc.boolean(), fc.constantFrom(...'QPBESDCZAIs'.split('')), body);
  const property = fc.property(fc.array(message, { maxLength: 30 }), (messages) => {
    const { texts } = connect();
    const lines = messages.flatMap(([up, type, bytes]) => texts(up, encode(type, bytes)));
    expect(lines.join('')).not.toMatch(/\p{C}/u);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});

test("a replica's greeting is answered by the log, and its heartbeats are left out", () => {
  const decoder = new StreamDecoder();
  decoder.read(`${int32(9, 196_608).toString('latin1')}\0`, true);
  const down = Buffer.concat([encode('d'), encode('d', 'step'), encode('d')]).toString('latin1');
  const sayings = decoder.read(down, false).map(({ part, text }) => `${part}: ${text()}`);
  expect(sayings).toEqual(['answer: ready', 'notice: WAL records']);
});
