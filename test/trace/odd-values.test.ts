/** Unusual values in a user's protocol survive a trace. */
import { expect, test } from 'vitest';
import { erase, run, timed, World, type Protocol } from '../../sim/engine/index.ts';
import { joinParts, readTrace, Recorder } from '../../sim/trace/index.ts';
import { pinger } from '../helpers/pinger.ts';
import { about, pingerWorld } from '../helpers/worlds/pinger.ts';

type Items = (number | string)[];
type Note = { readonly type: 'Note'; readonly items: Items };

/** A node sends itself copies of the items; it keeps what `take` says, and overwrites that. */
function recorded(items: Items, take: (state: { items: Items }, items: Items) => void) {
  const protocol: Protocol<{ items: Items }, Note, 'beat', unknown> = {
    name: 'notes',
    paper: 'none',
    durable: [],
    start(_durable, _options, effects) {
      effects.setTimer('beat', 50, 50);
      return { items: [] };
    },
    onMessage: { Note: (state, _from, note) => take(state, note.items) },
    onTimer: {
      beat(state, effects) {
        state.items.fill(1);
        effects.send(effects.self, { type: 'Note', items: [...items] });
        effects.setTimer('beat', 50, 50);
      },
    },
    onRequest() {},
    observe: () => pinger.observe({ round: 0, values: [] } as never),
  };
  const { config } = pingerWorld({ seed: '1', nodes: 1, clients: 0 });
  const parts: Uint8Array[] = [];
  const recorder = new Recorder(about, timed, (part) => parts.push(part));
  const world = new World(
    { ...config, protocol: erase(protocol), invariants: [] },
    recorder.strategy,
    recorder,
  );
  recorder.begin(world);
  // Enough events for the reader to compile its schema.
  recorder.finish(run(world, { untilUs: Number.MAX_SAFE_INTEGER, maxEvents: 2100 }).reason);
  return readTrace(joinParts(parts));
}

test.each([Infinity, -Infinity, NaN])('a state may have held %d', (odd) => {
  const { problem } = recorded([], (state) => (state.items = [odd]));
  expect(problem).toBeNull();
});

test.each([
  ['bytes that read as NaN', Array.from({ length: 10 }, () => -1)],
  ['an odd text', ['\uFEFF'.repeat(51)]],
])('a message with %s is not mixed up with an equal one that was changed since', (_, items) => {
  const { trace } = recorded(items, (state, arrived) => (state.items = arrived));
  const last = trace?.events.findLast(({ kind }) => kind === 'message');
  expect(last?.payload).toEqual({ type: 'Note', items });
});
