/** Properties of Sentinel's reply parser and of the queue of expiring keys. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Database } from '../../../../sim/programs/stand-ins/redis/database.ts';
import { encode, type Reply } from '../../../../sim/programs/stand-ins/redis/reply.ts';
import { ProtocolError } from '../../../../sim/programs/stand-ins/redis/requests.ts';
import { parseReply } from '../../../../sim/programs/stand-ins/sentinel/replies.ts';

const settings = { seed: 1, numRuns: 100 };
const text = fc
  .array(fc.constantFrom(...'*$%=>+-:_19a\r\n'.split(''), '\r\n'))
  .map((all) => all.join(''));

test('a reply is parsed only when it is complete', () => {
  const { reply } = fc.letrec<{ reply: Reply }>((tie) => ({
    reply: fc.oneof({ maxDepth: 2 }, text, fc.integer(), fc.constant(null), fc.array(tie('reply'))),
  }));
  const property = fc.property(reply, fc.nat(), (sent, cut) => {
    const bytes = encode(sent, 3);
    expect(parseReply(`${bytes}+next`)).toEqual({ reply: sent, end: bytes.length });
    expect(parseReply(bytes.slice(0, cut % bytes.length))).toBeUndefined();
  });
  fc.assert(property, settings);
});

test('any input is a reply, incomplete, or a protocol error', () => {
  const endOf = (noise: string) => {
    try {
      return parseReply(noise)?.end ?? 0;
    } catch (error) {
      if (error instanceof ProtocolError) return 0;
      throw error;
    }
  };
  const property = fc.property(text, (noise) => endOf(noise) <= noise.length);
  expect(fc.check(property, { ...settings, numRuns: 1000 }).counterexample).toBe(null);
});

test('a sweep removes exactly the keys whose last expiry has passed', () => {
  const step = fc.record({ key: fc.nat(30), ttl: fc.nat(400), wait: fc.nat(3) });
  const property = fc.property(fc.array(step, { minLength: 300, maxLength: 400 }), (steps) => {
    let now = 0;
    const timing = { hasPassed: (at: number) => at <= now };
    const database = new Database(0, { timing, changed() {}, expired: () => 'remove' });
    const times = new Map<number, number>();
    return steps.every(({ key, ttl, wait }) => {
      times.set(key, ttl === 0 ? Infinity : now + ttl);
      database.put(`${key}`, 'string', '', ttl === 0 ? undefined : now + ttl);
      now += wait;
      database.sweep();
      const alive = [...times.values()].filter((at) => at > now);
      return database.size === alive.length && database.nextExpiry === Math.min(...alive);
    });
  });
  expect(fc.check(property, { ...settings, numRuns: 10 }).counterexample).toBe(null);
});
