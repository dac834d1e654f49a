/** No name turns one fact of a run into another, today or in a stored journal. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { namesIn, recordsIn, runFact, tallyOf } from '../../sim/engine/index.ts';
import { storedFact } from '../../sim/frontends/campaign/older-facts.ts';
import { temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { brief, inFolder } from '../pipeline/table/results.ts';
import { search } from './example.ts';

const folder = temporaryFolder();
const words = fc.constantFrom(' ', '\n', '"', '\\', '{', 'leader', 'lacks', '__proto__', '1');
const text = fc.array(fc.oneof(words, fc.string())).map((parts) => parts.join(''));

test('any text comes back as it was, also through a journal (seed 1)', () => {
  const property = fc.property(text, text, (program, exception) => {
    const facts = [
      runFact('unhandled-exception', { program, exception }),
      runFact('unhandled-exception', { exception, program }),
      runFact('report-unread', program),
    ];
    const tally = tallyOf(facts.map(storedFact));
    expect(recordsIn(tally, 'unhandled-exception')).toEqual([{ program, exception, count: 2 }]);
    expect(namesIn(tally, 'report-unread')).toEqual([program]);
    expect(recordsIn(tally, 'raft-lacks')).toEqual([]);
  });
  fc.assert(property, { seed: 1 });
});

test("a label of a user's monitor is no record", () => {
  expect(recordsIn(tallyOf(['no-traps here', 'no-traps 3']), 'no-traps')).toEqual([]);
});

const leader = { invariant: 'raft/a', needs: 'leader' } as const;

test.each([
  ['runs', 'runs'],
  ['fault crash', runFact('fault', 'crash')],
  ['lacks report leader', runFact('report-unread', 'leader')],
  ['lacks raft/a leader', runFact('raft-lacks', { ...leader, isOptional: false })],
  ['unreached raft/a leader', runFact('raft-lacks', { ...leader, isOptional: true })],
  ['lacks raft term', 'raft-term-lost'],
  ['lacks service/a stop', runFact('check-lacks', { invariant: 'service/a', lack: 'stop' })],
  ['lacks service 1', runFact('outage-unserved', 1)],
  ['lacks service db a call', runFact('suspect-call', { program: 'db', call: 'a call' })],
  ['lacks field a/b c', runFact('field-unreported', { invariant: 'a/b', field: 'c' })],
  ['lacks success put too late', runFact('request-failed', { type: 'put', error: 'too late' })],
  ['lacks statement a b\nc d', runFact('statement-failed', { statement: 'a b', error: 'c d' })],
  ['lacks handler a b c', runFact('unhandled-exception', { program: 'a', exception: 'b c' })],
  ['lacks traps stripped a b', runFact('no-traps', { file: 'a b', why: 'stripped' })],
  ['late web 80', runFact('listens-late', { program: 'web', port: 80 })],
  ['coded doubt 1 key a b', runFact('known-doubt', { entry: 1, about: 'key', name: 'a b' })],
  ['coded known 1', runFact('known-entry', 1)],
  ['coded known ending 1', runFact('known-ending', 1)],
  ['coded known endings', 'ended-by-known'],
  ['coded list.size', runFact('field-in-code', 'list.size')],
  ['shown read', 'has-read'],
  ['shown read.count', runFact('field-observed', 'read.count')],
])('the phrase %j of an older journal keeps its meaning', (phrase, fact) => {
  expect(storedFact(phrase)).toBe(fact);
});

slow.each(['server', 'leader', 'entry', 'commit'])(
  'a program named %s is no Raft',
  async (name) => {
    const programs = { store: { run: 'redis' }, [name]: { run: './app.cjs', after: ['store'] } };
    const files = { 'app.cjs': "require('node:net').connect(6379, 'store');" };
    const example = search(2, { programs, faults: ['pause'], duration: '1s' }, files);
    expect(brief(await inFolder(folder, example))).toBe('passed');
  },
);
