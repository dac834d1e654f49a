/** The grammar of the filter and of `until`, on real traces. */
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rowCells } from '../../sim/report/viewer/model/describe-event.ts';
import { Fields } from '../../sim/report/viewer/model/query/fields.ts';
import { parseQuery } from '../../sim/report/viewer/model/query/grammar.ts';
import { filter, stops } from '../../sim/report/viewer/model/query/search.ts';
import type { Work } from '../../sim/report/viewer/model/query/work.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import { opened, recorded, scenarioText, storedTrace } from './examples.ts';

const store = opened(await recorded(scenarioText('split-brain'), '42'));
const splitBrain = new Fields(store);
const events = store.slice(0, store.count);
const stored = (path: string) =>
  new Fields(opened(readFileSync(new URL(`../../traces/${path}.msgpack`, import.meta.url))));
const short = [
  new Fields(opened(storedTrace('vote-not-persisted'))),
  stored('pbft/pbft-client-f-replies'),
  stored('multi-paxos/paxos-p1-ignores-accepted'),
];

function finished<Result>(work: Work<Result>): Result {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

/** The indexes of the events, or the problems as one text. */
function ask(search: typeof filter, text: string, fields = splitBrain): number[] | string {
  const found = finished(search(fields, text));
  return 'problems' in found ? found.problems.join('; ') : [...found];
}

const where = (holds: (event: (typeof events)[number]) => boolean) =>
  events.filter(holds).map(({ index }) => index);
const termOf = ({ payload }: (typeof events)[number]) => (payload as { term?: number })?.term;

test.each([
  ['"n5 → n1"', 211],
  ['n5 → n1', 211],
  ['n5->n1', 211],
  ['match=33', 11],
  ['commit=31', 18],
  ['granted=true', 6],
  ['prev=33/1', 12],
  ['prev=33', 12],
  ['heal', 1],
  ['kind:fault', 2],
  ['-kind:fault', 3552],
  ['step:10..19 at>0', 10],
  ['/network (splits|heals)/', 2],
])('%s finds %i rows', (text, count) => {
  const found = ask(filter, text);
  expect(typeof found === 'string' ? found : found.length).toBe(count);
});

test('selectors and comparisons agree with the events', () => {
  const late = where(({ at }) => at > 3_000_000);
  for (const text of ['time>3000', 'at>3s', 'at > 3000ms']) expect(ask(filter, text)).toEqual(late);
  expect(ask(filter, 'node:n1,n2')).toEqual(where(({ actor }) => actor === 0 || actor === 1));
  expect(ask(filter, 'type:Append and node:n3 term>1')).toEqual(
    where((one) => one.actor === 2 && one.stem.includes(' Append') && termOf(one) === 2),
  );
  expect(ask(filter, 'term==2')).toEqual(ask(filter, 'term = 2'));
  expect(ask(filter, 'type:RequestVote term!=2')).toEqual(
    where((one) => one.stem.includes(' RequestVote') && termOf(one) === 1),
  );
  expect(ask(filter, 'node:n1 -heartbeat')).toEqual(
    where(({ actor, stem }) => actor === 0 && !stem.includes('heartbeat')),
  );
  // No row shows this field of the message.
  expect(ask(filter, 'leaderCommit=31')).toEqual(ask(filter, 'commit=31'));
});

test.each([
  ['trem=2', 'unknown field trem; did you mean term?'],
  ['n5.rol = leader', 'unknown field n5.rol; did you mean role?'],
  ['n9.role = leader', 'unknown field n9.role'],
  ['n1.log.entires.length > 2', 'unknown field'],
  ['n1.ballot = 2', 'unknown field'],
  ['term=>2', 'unknown operator =>'],
  ['term ~ 2', 'unknown operator ~'],
  ['term>', 'lacks a value'],
  ['term=1,2', 'expected a number'],
  ['role>2', 'never a number'],
  ['role=leadr', 'role is never leadr; its values are follower, candidate, leader'],
  ['role != leader,candidate', 'is never leader,candidate'],
  ['granted=yes', 'its values are true'],
  ['kind=fault', 'did you mean kind:fault?'],
  ['node!=n1', 'did you mean -node:n1?'],
  ['log.length > 2', 'only a list has a length'],
  ['at>soon', 'expected a time'],
  ['colour:red', 'unknown colour:'],
  ['node:n9', 'unknown node n9'],
  ['type:Apend', 'no event has the type'],
  ['kind:constructor', 'unknown kind'],
  ['term=1 or term=2', '"or" is no operator'],
  ['/(/', 'nvalid regular expression'],
  ['when pigs fly', 'no row shows "when pigs fly"'],
  ['&&', 'expected a term'],
])('%s is refused by both', (text, problem) => {
  expect(ask(filter, text)).toContain(problem);
  expect(ask(stops, text)).toContain(problem);
});

type Raft = { currentTerm: number; commitIndex: number; log: { entries: unknown[] } };

test('"until" stops where its query becomes true', () => {
  expect(ask(stops, 'n5.role == leader')).toEqual([957]);
  expect(ask(stops, 'leader')).toEqual(store.summary.elections);
  expect(ask(stops, 'n2.role = leader')).toEqual([]);
  expect(ask(stops, 'at >= 3000')).toEqual(where(({ at }) => at >= 3_000_000).slice(0, 1));
  expect(ask(stops, 'type:RequestVote')).toEqual(ask(filter, 'type:RequestVote'));
  const states = new States(store);
  const first = (holds: (state: Raft) => boolean, nodes = [0, 1, 2, 3, 4]) => [
    events.findIndex(({ index }) =>
      nodes.some((node) => holds(states.at(index)[node]?.state as Raft)),
    ),
  ];
  expect(ask(stops, 'n5.term = 2')).toEqual(first(({ currentTerm }) => currentTerm === 2, [4]));
  expect(ask(stops, 'commitIndex >= 5')).toEqual(first(({ commitIndex }) => commitIndex >= 5));
  expect(ask(stops, 'n2.log.entries.length > 2')).toEqual(
    first(({ log }) => log.entries.length > 2, [1]),
  );
  expect(ask(stops, 'violation', short[0])).toEqual([short[0]?.store.violation?.event]);
  expect(ask(stops, 'n1.promised = 1.n1', short[2])).toHaveLength(1);
});

test('any words of a row find that row', () => {
  const part = fc.tuple(fc.constantFrom(...short), fc.nat(), fc.nat(), fc.nat());
  fc.assert(
    fc.property(part, ([fields, row, start, length]) => {
      const index = row % fields.store.count;
      const words = rowCells(fields.store, fields.store.event(index)).cells.join(' ').split(/ +/);
      const text = words.slice(start % words.length).slice(0, 1 + (length % words.length));
      fc.pre(text.join('') !== '');
      expect(ask(filter, text.join(' '), fields)).toContain(index);
    }),
    { seed: 1, numRuns: 400 },
  );
});

test('any text gets rows or a problem, and a term and its negation share out the rows', () => {
  const pieces = String.raw`term at step role n1. node: kind: type: length __proto__ = != >= ~ - "
    / \ ( [ ] * , | .. -> → 1 2 3s leader n2 or 😀`.split(/\s+/);
  const texts = fc.array(fc.oneof(fc.constantFrom(' ', ...pieces), fc.string({ maxLength: 2 })));
  const fields = short[0] as Fields;
  fc.assert(
    fc.property(texts, (parts) => {
      const text = parts.join('');
      const { terms, problems } = parseQuery(text);
      expect(terms.length + problems.length).toBeGreaterThan(0);
      const found = ask(filter, text, fields);
      expect(found).not.toBe('');
      const isOwnTerm = terms.length === 1 && problems.length === 0 && terms[0]?.type !== 'text';
      if (typeof found === 'string' || !isOwnTerm || !/^[a-z]/.test(text)) return;
      const others = ask(filter, `-${text}`, fields);
      expect(found.length + others.length).toBe(fields.store.count);
    }),
    { seed: 1, numRuns: 1000 },
  );
});
