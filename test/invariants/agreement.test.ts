/** The monitor of `agreement`, on states that the test sets. */
import { expect, test } from 'vitest';
import { agreement, type Decisions, type WorldView } from '../../sim/api/engine.ts';

/** Three nodes whose states are their decisions. */
function cluster() {
  const nodeIds = ['n1', 'n2', 'n3'];
  const nodes = nodeIds.map((id, index) => ({ id, index, state: {}, incarnation: 0 }));
  const liars = new Set<number>();
  const view = {
    nodeIds,
    nodes,
    eventIndex: -1,
    isByzantine: (node: number) => liars.has(node),
    get correctNodes() {
      return nodes.filter(({ index }) => !liars.has(index));
    },
  };
  const world = view as unknown as WorldView;
  const monitor = agreement((state: Decisions) => state).create(world);
  const show = (node: number, state: unknown, waitsForDisk = false, to = monitor) => {
    Object.assign(nodes[node] ?? {}, { state, waitsForDisk });
    view.eventIndex++;
    return to.afterEvent(world, node);
  };
  return { monitor, show, liars };
}

test('a decision binds the others after its node has crashed', () => {
  const { show } = cluster();
  show(0, { 'slot 1': 0 });
  show(0, null);
  expect(show(1, { 'slot 1': '0' })).toEqual({
    message: 'n1 and n2 decide different values at slot 1',
    facts: [
      { text: 'n1 decides 0 at slot 1', node: 'n1', event: 0 },
      { text: 'n2 decides "0" at slot 1', node: 'n2', event: 2 },
    ],
  });
});

test('it is tested once two nodes have decided, and compares values by content', () => {
  const { show, monitor } = cluster();
  show(0, [{ a: 1, b: 2 }, null]);
  expect(show(1, [null, 'y'])).toBeNull();
  expect(monitor.judged).toBe(false);
  expect(show(2, [{ b: 2, a: 1 }])).toBeNull();
  expect(monitor.judged).toBe(true);
  expect(show(1, [null, 'z'])?.message).toBe('n2 changes its decision at position 2');
});

test('the positions of an object keep their numbers', () => {
  const { show } = cluster();
  show(0, { 0: 'x' });
  expect(show(0, { 0: 'y' })?.message).toBe('n1 changes its decision at position 0');
});

test.each([false, true])('a crash undoes only an unsynced decision (synced: %s)', (isSynced) => {
  const { show } = cluster();
  show(0, ['x'], true);
  show(0, ['x'], !isSynced);
  show(0, null);
  expect(show(1, ['y']) !== null).toBe(isSynced);
});

test('the decision of a node that has become Byzantine does not count', () => {
  const { show, liars } = cluster();
  show(0, ['x']);
  liars.add(0);
  expect(show(1, ['y'])).toBeNull();
});

test('a node that agreed with it still binds the others, without a further event', () => {
  const { show, liars } = cluster();
  show(0, ['x']);
  show(1, ['x']);
  liars.add(0);
  expect(show(2, ['y'])?.message).toBe('n2 and n3 decide different values at position 1');
});

test('a field that is undefined equals one that JSON has dropped, but not null', () => {
  const { show } = cluster();
  show(0, [{ get: { key: 'x', value: undefined } }]);
  expect(show(1, [{ get: { key: 'x' } }])).toBeNull();
  expect(show(2, [{ get: { key: 'x', value: null } }])).not.toBeNull();
});

test('a fork has its own decisions and its own hash', () => {
  const { show, monitor } = cluster();
  const fork = monitor.fork();
  show(0, ['x']);
  expect(show(1, ['y'], false, fork)).toBeNull();
  expect(fork.hash?.()).not.toBe(monitor.hash?.());
});

test.each(['x', new Map([[1, 'x']]), { 1: new Set() }])('%o is refused', (state) => {
  expect(() => cluster().show(0, state)).toThrow(/plain/);
});
