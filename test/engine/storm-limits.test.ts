/** The signs of a storm, each with traffic that has it and similar traffic that lacks it. */
import { expect, test } from 'vitest';
import { EventKind, timed, type PendingEvent, type World } from '../../sim/engine/index.ts';
import { areErrors, areRepeats, repeatedIn } from '../../sim/engine/network/repeats.ts';
import { isWorthWatching, StormWatch } from '../../sim/engine/network/storm.ts';
import { EndlessError } from '../../sim/engine/steps.ts';
import { range } from '../models/property.ts';
import { data } from '../models/puppets.ts';
import { place, stage, type Placed } from './stage.ts';

/** Each event causes the next. With the default work, one event counts as 16. */
const exchange = {
  kinds: [EventKind.message] as EventKind[],
  delayUs: 100,
  chains: 1,
  /** How many events the n-th event causes. */
  effects: (_n: number): number => 1,
  payload: (_n: number): object => data(1),
  work: 159 as number | null,
  lastsUs: 1e9,
  maxEvents: 100_000 as number | undefined,
  order: timed.order,
  events: 20_000,
};
type Traffic = Partial<typeof exchange>;

/** The watch sees only a queue and counters, so no handlers run. */
function stormOf(changes: Traffic): string | null {
  const { kinds, delayUs, chains, effects, payload, work, order, events, ...config } = {
    ...exchange,
    ...changes,
  };
  const world = stage(config).world.fork({ ...timed, order });
  const { schedule, counters } = world;
  let watch = new StormWatch();
  let sent = 0;
  const send = (cause: number): void => {
    const kind = kinds[sent % kinds.length] as EventKind;
    place(world, { kind, at: world.now + delayUs, payload: payload(sent++), cause });
  };
  world.now = 1_000_000;
  for (let chain = 0; chain < chains; chain++) send(-1);
  try {
    for (let n = 0; n < events; n++) {
      if (work !== null) counters.programWork = work * n;
      const event = schedule.peek() as PendingEvent;
      if (n === 1000) watch = watch.fork();
      watch.before(world, event);
      schedule.remove(event);
      world.now = event.at;
      (world as { eventIndex: number }).eventIndex = counters.events++;
      for (let left = effects(n); left > 0; left--) send(n);
    }
  } catch (error) {
    const { reason, message, data: details } = error as EndlessError;
    const [head = '', ...messages] = message.split('\n  ');
    expect([reason, details]).toEqual(['storm', { messages }]);
    expect(head).toContain(
      `(at ${Math.round(world.now / 1000)} ms, after ${counters.events} events)`,
    );
    expect(messages[0]).toMatch(/^\d+ % /);
    return `${/without bound: (.*) \(/.exec(head)?.[1]} at ${counters.events}`;
  }
  return null;
}

const { message, timer, disk, fault, request } = EventKind;
const endless = 'an exchange of messages never ends at 16384';
const timeless = 'events cause each other, and no time passes at';
const growing = 'ever more exchanges of messages never end at';
const slowly = (n: number): number => (n % 500 === 0 ? 2 : 1);
const error = (): object => ({ type: 'Error' });
const part = (n: number): object => data(1, { key: `${n}`, up: true });
const doubling = { effects: () => 2, events: 5000 };
const requests = { ...doubling, work: null, payload: part };

test.each<[string, Traffic, string | null]>([
  ['equal messages', {}, endless],
  ['distinct messages', { payload: data }, null],
  ['a run that just fits into max_events', { lastsUs: 11_000_000 }, null],
  ['a run that just exceeds max_events', { lastsUs: 11_001_000 }, endless],
  ['no max_events', { maxEvents: undefined, delayUs: 0 }, null],
  ['untimed order', { order: 'untimed' }, null],
  ['writes in between', { kinds: [message, disk], delayUs: 5000 }, endless],
  ['faults in between', { kinds: [message, fault], delayUs: 0 }, null],
  ['clients in between', { kinds: [message, request] }, null],
  ['interruptions in between', { kinds: [message, timer], delayUs: 2000 }, endless],
  ['longer timers in between', { kinds: [message, timer], delayUs: 2001 }, null],
  ['clients without a delay', { kinds: [request], delayUs: 0 }, `${timeless} 8192`],
  ['cheaper events', { delayUs: 0, work: 79 }, `${timeless} 16384`],
  ['costlier events', { delayUs: 0, work: 999 }, `${timeless} 8192`],
  ['short chains', { delayUs: 0, chains: 512 }, null],
  [
    'errors with short timers',
    { payload: error, work: null, kinds: [message, timer], delayUs: 999 },
    'nodes answer errors with errors at 8192',
  ],
  ['paced errors', { payload: error, work: null, kinds: [message, timer], delayUs: 1000 }, null],
  ['more and more equal exchanges', { effects: slowly }, `${growing} 8192`],
  ['the same, in a short run', { effects: slowly, lastsUs: 3e6 }, `${growing} 16384`],
  ['the same, with a high max_events', { effects: slowly, maxEvents: 1e10 }, null],
  ['more and more distinct exchanges', { effects: slowly, payload: data }, `${growing} 16384`],
  ['growth by less than double', { effects: slowly, chains: 64 }, endless],
  ['growth that has ended', { effects: (n) => (n < 4000 ? slowly(n) : 1) }, endless],
  ['growth that has just begun', { effects: (n) => (n > 9000 ? slowly(n) : 1) }, endless],
  ['messages that double', doubling, 'messages multiply at 4096'],
  ['a flood of distinct messages', { ...doubling, payload: data }, null],
  ['a full queue that stays the same', { chains: 4000 }, null],
  ['one large burst', { effects: (n) => (n === 0 ? 4000 : 1), events: 5000 }, null],
  ['requests that double', requests, 'messages multiply at 1024'],
  [
    'the same, with a high max_events',
    { ...requests, maxEvents: 2e7 },
    'messages multiply at 2048',
  ],
  ['datagrams that double', { ...doubling, work: null }, null],
  ['distinct requests', { ...requests, payload: (id) => ({ ...part(id), id }) }, null],
  ['a rising load', { ...requests, chains: 700, effects: slowly }, null],
])('%s', (_name, traffic, storm) => {
  expect(stormOf(traffic)).toBe(storm);
});

test('after a calm window, the next opens when the queue fills, or after a growing gap', () => {
  const calmFor = (events: number): EventKind[] =>
    range(1, 30_000).map((n) => (n < events ? fault : message));
  // Each calm window has 128 events, and the gaps have 1,024 and 2,048.
  expect(stormOf({ kinds: calmFor(500), delayUs: 0 })).toBe(`${timeless} ${1152 + 8192}`);
  expect(stormOf({ kinds: calmFor(1500), delayUs: 0 })).toBe(`${timeless} ${3328 + 8192}`);
  const burst = { kinds: calmFor(200), effects: (n: number) => (n < 200 ? 1 : 2), work: 39 };
  expect(stormOf(burst)).toBe(`messages multiply at ${200 + 2047 + 16_384}`);
});

test.each([
  [{}, 2048],
  [{ kernel: {} as never }, 64],
])('a run with %j is watched from %i pending events, or from 16,384 events', (protocol, least) => {
  const { world } = stage({}, protocol);
  const isWatched = (size: number, eventIndex: number): boolean =>
    isWorthWatching(Object.assign(world, { schedule: { size }, eventIndex }));
  expect(isWatched(least - 1, 16_383)).toBe(false);
  expect(isWatched(least, 0) && isWatched(0, 16_384)).toBe(true);
});

function many(world: World, count: number, event: (n: number) => Placed): PendingEvent[] {
  return range(1, count).map((n) => place(world, event(n)));
}

test('messages repeat if they occur eight times, by their description unless that is long', () => {
  const repeat = (count: number, event: (n: number) => Placed, isPerLink = false, text = '') => {
    const { world } = stage({}, text === '' ? {} : { describe: () => text });
    return areRepeats(world, many(world, count, event), isPerLink);
  };
  expect([0, 7, 8].map((count) => repeat(count, () => ({})))).toEqual([false, false, true]);
  for (const isPerLink of [false, true]) {
    expect(repeat(8, (n) => ({ from: n % 2 }), isPerLink)).toBe(!isPerLink);
    expect(repeat(8, (n) => ({ payload: part(n) }), isPerLink)).toBe(isPerLink);
  }
  for (const length of [59, 60]) {
    expect(repeat(8, (n) => ({ payload: data(n) }), false, 'x'.repeat(length))).toBe(length < 60);
  }
});

test('only the type `error` counts as an error', () => {
  const { world } = stage();
  const lists = [['error', 'Error'], ['error', 'errors'], ['no-error'], []];
  const events = lists.map((types) => types.map((type) => place(world, { payload: { type } })));
  expect(events.map(areErrors)).toEqual([true, false, false, false]);
});

test('a report names the five most frequent kinds', () => {
  const { world } = stage({}, { describe: ({ type }) => (type === 'Data' ? 'x'.repeat(200) : '') });
  const events = [
    ...many(world, 3, (n) => ({ payload: { type: `Rare${n}` } })),
    ...many(world, 27, () => ({ kind: disk, from: -1 })),
    ...many(world, 90, () => ({ kind: timer, name: 'alarm', from: -1 })),
    ...many(world, 180, () => ({})),
  ];
  expect(repeatedIn(world, events)).toEqual([
    `60 % Data, such as n1 → n2 ${'x'.repeat(120)}`,
    '30 % timer alarm, such as at n2',
    '9 % disk, such as at n2',
    '<1 % Rare1, such as n1 → n2',
    '<1 % Rare2, such as n1 → n2',
  ]);
});

test("the error of a node's own storm, or of a full queue, names the messages", () => {
  const { world } = stage();
  const event = place(world, { kind: disk, from: -1 });
  const explained = (cause: Error, size: number): Error => {
    world.schedule.size = size;
    return StormWatch.explained(world, cause, event);
  };
  const full = new EndlessError('full');
  expect(explained(full, 1_000_000)).toBe(full);
  place(world);
  expect(explained(full, 999_999)).toBe(full);
  expect(explained(new Error('other'), 1_000_000).message).toBe('other');
  expect(explained(new EndlessError('own', 'storm'), 2).message).toContain('100 % disk');
  expect(explained(full, 1_000_000)).toMatchObject({
    reason: 'storm',
    message: 'full. These messages repeat:\n  100 % Data, such as n1 → n2',
    data: { messages: ['100 % Data, such as n1 → n2'] },
  });
});
