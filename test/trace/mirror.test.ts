/** The patches that the recorder makes of a state that is changed in place. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { deepFreeze, type NodeView } from '../../sim/engine/index.ts';
import { stateAfter, type TraceEvent } from '../../sim/trace/index.ts';
import { Mirror } from '../../sim/trace/mirror.ts';

const nodeOf = (state: object) => ({ status: 'up', incarnation: 0, state }) as NodeView;
const asWritten = <T>(value: T) => JSON.parse(JSON.stringify(value)) as T;

const key = fc.constantFrom('a', 'b', '2', '10', 'constructor', '__proto__');
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(0, 1, 'x', null, undefined),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.array(fc.tuple(key, tie('value')), { maxLength: 3 }).map(Object.fromEntries),
  ),
}));

/** Makes `old` say what `now` says, in place where it may. */
function rewritten(old: unknown, now: unknown): unknown {
  if (!Array.isArray(old) || !Array.isArray(now) || Object.isFrozen(old)) return now;
  old.length = now.length;
  now.forEach((item, i) => (old[i] = rewritten(old[i], item)));
  return old;
}

test('patches lead from each state to the next, mutable, frozen or forkable (seed 7)', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('mutable', 'frozen', 'forkable'), value));
  const property = fc.property(steps, (list) => {
    let content: unknown = null;
    const forkable = { version: 0, fork: () => forkable, toPlain: () => content ?? null };
    const state: { x?: unknown } = {};
    const mirror = new Mirror(nodeOf(state));
    for (const [kind, next] of list) {
      const before = asWritten(mirror.node);
      content = structuredClone(next);
      forkable.version++;
      if (kind === 'mutable') state.x = rewritten(state.x, content);
      else state.x = kind === 'frozen' ? deepFreeze(content) : forkable;
      const changes = [{ node: 0, patches: asWritten(mirror.update(nodeOf(state)) ?? []) }];
      const expected = asWritten(nodeOf({ x: kind === 'forkable' ? (next ?? null) : next }));
      const after = stateAfter([before], { changes } as TraceEvent);
      expect(after).toEqual([expected]);
      expect(JSON.stringify([mirror.node])).toBe(JSON.stringify(after));
      expect(mirror.update(nodeOf(state))).toBeNull();
    }
  });
  fc.assert(property, { seed: 7, numRuns: 500 });
});

test('inner patches come first, later containers first, lists shrink from the end', () => {
  const mirror = new Mirror(nodeOf({ term: 1, votes: { n1: true }, log: [1, 2, 3] }));
  expect(mirror.update(nodeOf({ term: 2, votes: { n2: true }, log: [4] }))).toEqual([
    { op: 'replace', path: ['state', 'log', 0], value: 4, before: 1 },
    { op: 'remove', path: ['state', 'log', 2], before: 3 },
    { op: 'remove', path: ['state', 'log', 1], before: 2 },
    { op: 'add', path: ['state', 'votes', 'n2'], value: true },
    { op: 'remove', path: ['state', 'votes', 'n1'], before: true },
    { op: 'replace', path: ['state', 'term'], value: 2, before: 1 },
  ]);
});
