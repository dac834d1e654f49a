/** The protocol parsers accept input that is split anywhere, and survive arbitrary bytes. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parametersOf, startupMessage } from '../../../sim/programs/stand-ins/postgres/greeting.ts';
import { encode, MessageReader } from '../../../sim/programs/stand-ins/postgres/messages.ts';
import {
  ProtocolError,
  request,
  Requests,
} from '../../../sim/programs/stand-ins/redis/requests.ts';

const settings = { seed: 1, numRuns: 300 };
const bytes = fc.uint8Array({ maxLength: 40 }).map((all) => Buffer.from(all));
const cuts = fc.array(fc.nat(200), { maxLength: 8 });

/** The same bytes in several pieces. */
function pieces(all: Buffer, places: readonly number[]): Buffer[] {
  const ordered = [0, ...places.toSorted((one, other) => one - other), all.length];
  return ordered.slice(1).map((end, index) => all.subarray(ordered[index], end));
}

function commandsIn(parts: readonly Buffer[]): string[][] {
  const requests = new Requests();
  const found: string[][] = [];
  for (const part of parts) {
    requests.add(part);
    for (let args = requests.next(); args !== undefined; args = requests.next()) found.push(args);
  }
  return found;
}

test('Redis commands parse the same however they are split', () => {
  const word = bytes.map((all) => all.toString('latin1'));
  const commands = fc.array(fc.array(word, { minLength: 1, maxLength: 4 }), { maxLength: 4 });
  fc.assert(
    fc.property(commands, cuts, (sent, places) => {
      const all = Buffer.from(sent.map(request).join(''), 'latin1');
      expect(commandsIn(pieces(all, places))).toEqual(sent);
    }),
    settings,
  );
});

test('any other input is an inline command or a protocol error', () => {
  const token = fc.constantFrom('*', '$', '1', '-1', '3', '99999999999', '\r\n', '\n', ' ', 'a');
  const noise = fc.array(
    fc.oneof(
      token,
      bytes.map((all) => all.toString('latin1')),
    ),
  );
  fc.assert(
    fc.property(noise, (words) => {
      try {
        const found = commandsIn([Buffer.from(words.join(''), 'latin1')]);
        expect(found.every((args) => args.length > 0)).toBe(true);
      } catch (error) {
        expect(error).toBeInstanceOf(ProtocolError);
      }
    }),
    settings,
  );
});

test('Postgres messages parse the same however they are split', () => {
  const message = fc.record({ type: fc.constantFrom('Q', 'P', 'S'), body: bytes });
  fc.assert(
    fc.property(fc.array(message, { maxLength: 5 }), cuts, (sent, places) => {
      const all = Buffer.concat(sent.map(({ type, body }) => encode(type, body)));
      const reader = new MessageReader();
      const found = pieces(all, places).flatMap((piece) => reader.read(piece));
      expect(found).toEqual(sent);
    }),
    settings,
  );
});

test('any startup message of Postgres can be rebuilt with the same parameters', () => {
  const text = fc.array(fc.constantFrom('\0', 'user', 'a', 'ü')).map((parts) => parts.join(''));
  fc.assert(
    fc.property(text, bytes, (body, noise) => {
      const parameters = parametersOf(Buffer.concat([Buffer.alloc(8), Buffer.from(body), noise]));
      expect(parametersOf(startupMessage(parameters))).toEqual(parameters);
    }),
    settings,
  );
});
