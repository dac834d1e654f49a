/** The patches that the recorder makes of a state that is changed in place. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Log, Machine, Table } from '../../protocols/common/index.ts';
import type { Proposal } from '../../protocols/multi-paxos/messages.ts';
import { noBallot } from '../../protocols/multi-paxos/ballot.ts';
import { Slots } from '../../protocols/multi-paxos/slots.ts';
import { deepFreeze, type Forkable, type NodeView, type Plain } from '../../sim/engine/index.ts';
import { stateAfter, type TracedNode, type TraceEvent } from '../../sim/trace/index.ts';
import { FrameWriter } from '../../sim/trace/file/frames.ts';
import type { TraceHeader } from '../../sim/trace/format.ts';
import { maxDepth } from '../../sim/trace/file/scan.ts';
import { Mirror } from '../../sim/trace/mirror.ts';
import { contentOf } from '../../sim/trace/part.ts';
import { STEADY } from '../../sim/trace/compiled-comparer.ts';
import { amount } from '../helpers/amount.ts';
import { slow } from '../helpers/slow.ts';

const nodeOf = (state: object) => ({ status: 'up', incarnation: 0, state }) as NodeView;
const asWritten = <T>(value: T) => JSON.parse(JSON.stringify(value)) as T;

const shown = ({ root }: Mirror) => contentOf(root) as TracedNode;
const patchesOf = (mirror: Mirror, state: object) => mirror.update(nodeOf(state)) ?? undefined;

const key = fc.constantFrom('a', 'b', '2', '10', 'constructor', '__proto__', '"`\\');
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(0, 1, 'x', '\uFEFF'.repeat(51), null, undefined),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.array(fc.tuple(key, tie('value')), { maxLength: 3 }).map(Object.fromEntries),
  ),
}));

/** Makes `old` equal to `now`, in place where possible. */
function rewritten(old: unknown, now: unknown): unknown {
  if (Object.isFrozen(old) || typeof now !== 'object' || now === null) return now;
  if (!Array.isArray(old) && !Array.isArray(now)) {
    const fields = old as Record<string, unknown>;
    if ('fork' in fields || Object.hasOwn(now, '__proto__')) return now;
    for (const name in fields) if (!Object.hasOwn(now, name)) delete fields[name];
    for (const [name, content] of Object.entries(now)) {
      fields[name] = Object.hasOwn(fields, name) ? rewritten(fields[name], content) : content;
    }
    return fields;
  }
  if (!Array.isArray(old) || !Array.isArray(now)) return now;
  old.length = now.length;
  now.forEach((item, i) => (old[i] = rewritten(old[i], item)));
  return old;
}

slow('patches lead from each state to the next, mutable, frozen or forkable (seed 7)', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('mutable', 'frozen', 'forkable'), value));
  const property = fc.property(steps, (list) => {
    let content: unknown = null;
    const forkable = { version: 0, fork: () => forkable, toPlain: () => content ?? null };
    const state: { x?: unknown } = {};
    const mirror = new Mirror(nodeOf(state));
    for (const [kind, next] of list) {
      const before = asWritten(shown(mirror));
      content = structuredClone(next);
      forkable.version++;
      if (kind === 'mutable') state.x = rewritten(state.x, content);
      else state.x = kind === 'frozen' ? deepFreeze(content) : forkable;
      const changes = [{ node: 0, patches: asWritten(patchesOf(mirror, state) ?? []) }];
      const expected = asWritten(nodeOf({ x: kind === 'forkable' ? (next ?? null) : next }));
      const after = stateAfter([before], { changes } as TraceEvent);
      expect(after).toEqual([expected]);
      expect(JSON.stringify([shown(mirror)])).toBe(JSON.stringify(after));
      expect(mirror.update(nodeOf(state))).toBeNull();
    }
  });
  fc.assert(property, { seed: 7, numRuns: 500 });
});

test('inner patches come first, later containers first, lists shrink from the end', () => {
  const mirror = new Mirror(nodeOf({ term: 1, votes: { n1: true }, log: [1, 2, 3] }));
  expect(patchesOf(mirror, { term: 2, votes: { n2: true }, log: [4] })).toEqual([
    { op: 'replace', path: ['state', 'log', 0], value: 4, before: 1 },
    { op: 'remove', path: ['state', 'log', 2], before: 3 },
    { op: 'remove', path: ['state', 'log', 1], before: 2 },
    { op: 'add', path: ['state', 'votes', 'n2'], value: true },
    { op: 'remove', path: ['state', 'votes', 'n1'], before: true },
    { op: 'replace', path: ['state', 'term'], value: 2, before: 1 },
  ]);
});

slow('compiled comparisons give the patches of the loop (seed 8)', () => {
  const fields = fc.record({ a: value, '"`\\': value, 2: value }, { requiredKeys: ['a', '2'] });
  const property = fc.property(fields, fc.array(fields, { maxLength: 5 }), (first, list) => {
    const state: object = structuredClone(first);
    const [looping, compiled] = [new Mirror(nodeOf(state)), new Mirror(nodeOf(state))];
    for (const next of list) {
      for (let i = 0; i <= STEADY; i++) compiled.update(nodeOf(state));
      expect(compiled.root.comparer).not.toBeNull();
      rewritten(state, structuredClone(next));
      expect(patchesOf(compiled, state)).toEqual(patchesOf(looping, state));
    }
  });
  fc.assert(property, { seed: 8, numRuns: 100 });
});

const KEYS = ['b', '10', 'a', '2', '041', '7', '4294967295', 'constructor', 'c', '__proto__'];

/** How to change a large value. `n` picks a place, and `content` is what to write there. */
interface Large<Value extends Forkable> {
  create(): Value;
  write(large: Value, n: number, content: Plain): void;
  remove(large: Value, n: number): void;
}

function applyTo(machine: Machine, type: string, n: number, content: Plain): void {
  const command = { type, key: KEYS[n], value: content };
  machine.apply({ client: `c${n % 2}`, sequence: machine.version, command }, 0);
}

const largeValues: Readonly<Record<string, Large<Forkable>>> = {
  Table: {
    create: () => new Table(),
    write: (table: Table<Plain>, n, content) => table.set(KEYS[n] as string, content),
    remove: (table: Table<Plain>, n) => table.delete(KEYS[n] as string),
  },
  Log: {
    create: () => new Log(),
    write: (log: Log<{ term: number }>, term) => log.append({ term }),
    remove: (log: Log<{ term: number }>, n) =>
      n % 2 === 0 ? log.truncate(n) : log.compact(Math.min(n, log.lastIndex)),
  },
  Slots: {
    create: () => new Slots(),
    write: (slots: Slots, n, content) => slots.set(n, { value: content } as unknown as Proposal),
    remove: (slots: Slots, n) => (n < 3 ? slots.truncate(n, noBallot) : slots.remove(n)),
  },
  Machine: {
    create: () => Machine.empty(),
    write: (machine: Machine, n, content) => applyTo(machine, 'put', n, content),
    remove: (machine: Machine, n) => applyTo(machine, 'delete', n, null),
  },
};

slow.each(Object.entries(largeValues))(
  'the changes that %s lists give the patches and snapshots of a whole comparison (seed 9)',
  (_, kind) => {
    const action = fc.constantFrom('write', 'write', 'write', 'remove', 'save', 'restore');
    const step = fc.tuple(action, fc.nat(KEYS.length - 1), value, fc.boolean());
    const property = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
      let large = kind.create();
      let saved = large.fork();
      const plain = () => ({ large: Object.freeze(large.toPlain()) });
      const listing = new Mirror(nodeOf({ large }));
      const comparing = new Mirror(nodeOf(plain()));
      for (const [name, n, content, isObserved] of steps) {
        if (name === 'save') saved = large.fork();
        else if (name === 'restore') large = saved.fork();
        else kind[name](large, n, (content ?? null) as Plain);
        if (!isObserved) continue;
        expect(patchesOf(listing, { large })).toEqual(patchesOf(comparing, plain()));
        expect(JSON.stringify(shown(listing))).toBe(JSON.stringify(shown(comparing)));
      }
    });
    fc.assert(property, { seed: 9, numRuns: amount(150, 2000) });
  },
);

test.each(Object.entries(largeValues))('a write to a %s is recorded without a copy', (_, kind) => {
  const large = kind.create();
  const mirror = new Mirror(nodeOf({ large }));
  const toPlain = vi.spyOn(large, 'toPlain');
  for (const n of [1, 3, 2]) {
    kind.write(large, n, n);
    expect(patchesOf(mirror, { large })).toBeDefined();
  }
  expect(toPlain).not.toHaveBeenCalled();
});

/** A snapshot, its list of nodes, a node and its state are the first four levels. */
test.each([
  [maxDepth, true],
  [maxDepth + 1, false],
])('a snapshot with a value at depth %i can be packed: %s', (depth, fits) => {
  const nested = (levels: number): object => ({ in: levels === 1 ? 1 : nested(levels - 1) });
  const nodes = [shown(new Mirror(nodeOf(nested(depth - 4))))];
  const pack = () => new FrameWriter(() => {}, {} as TraceHeader, {}).encode({ index: 0, nodes });
  if (fits) expect(pack).not.toThrow();
  else expect(pack).toThrow('Too deep');
});
