/**
 * A user's own protocol can be forked if it is bundled into the page. Otherwise the page says so.
 */
import { runInThisContext } from 'node:vm';
import { expect, test } from 'vitest';
import { panelFor } from '../../sim/report/viewer/model/panel.ts';
import { ownScript } from '../../sim/report/viewer/own-script.ts';
import { readTrace } from '../../sim/trace/index.ts';
import { answer } from '../../sim/report/viewer/fork/fork.ts';
import type { ForkRequest } from '../../sim/report/viewer/fork/request.ts';
import { timed, World } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import * as lock from '../examples/lock.ts';
import { recorded } from './examples.ts';

const name = './test/examples/lock.ts';
const scenario = `name: a lock that n1 lends to the others
protocol: ${name}
cluster_config: { nodes: 3 }
options: { lease: true }
duration: 2s
invariants: [lock/mutual-exclusion]
`;

/** Drops the first Grant. The run then continues with the same seed. */
async function forkOfLock(): Promise<ForkRequest> {
  const { trace } = readTrace(await recorded(scenario, '1'));
  if (trace === null) throw new Error('no trace');
  const { header, start, events } = trace;
  const at = events.findIndex(({ stem }) => stem.endsWith('Acquire'));
  const before = events.slice(0, at + 1);
  const edits = [{ type: 'crash', node: 'n2' }] as const;
  return {
    type: 'fork',
    header,
    start,
    before,
    edits,
    onward: 'run',
    after: [],
  };
}

test('with its module a page forks the run of a user, and shows it by its own panel', async () => {
  const request = await forkOfLock();
  const missing = { type: 'failed', problem: expect.stringContaining(`the module ${name}`) };
  expect(answer(request, '1')).toMatchObject(missing);
  const { script, note } = await ownScript(name);
  expect(note).toBe('');
  const scope = globalThis as { schismOwn?: { readonly exported: object } };
  try {
    // As in the page and the worker, this script runs first.
    runInThisContext(script ?? '');
    expect(answer(request, '1')).toMatchObject({ type: 'done', hash: expect.any(String) });
    const { world } = subject({ protocol: name, cluster_config: { nodes: 3 } }, lock).prepare('1');
    const state = new World(world, timed).nodes[0]?.state ?? {};
    const { role, epoch, leads } = world.protocol.observe(state);
    const derived = panelFor(request.header.protocol);
    expect(derived.lead(state)).toEqual({ role, epoch, leads });
    expect(derived.row(state)?.cells.length).toBeGreaterThan(0);
    const nested = derived.row({ ...state, holder: { node: 'n2' } })?.cells;
    expect(nested).toContainEqual(expect.objectContaining({ at: 'holder', text: '{node=n2}' }));
    scope.schismOwn = { exported: { protocol: lock.protocol, panel: derived } };
    expect(panelFor(request.header.protocol)).toBe(derived);
  } finally {
    delete scope.schismOwn;
  }
});

test('a missing module is reported, and the page works without it', async () => {
  const { script, note } = await ownScript('./no-such-protocol.ts');
  expect(script).toBeNull();
  expect(note).toMatch(/no-such-protocol\.ts cannot be bundled: .*the viewer shows its runs, but/);
});
