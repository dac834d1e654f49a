/** The replay behind the stage, and the forks that it asks for. */
import { expect, test } from 'vitest';
import type { Edit } from '../../sim/report/viewer/fork/edit.ts';
import { answer } from '../../sim/report/viewer/fork/fork.ts';
import { probe } from '../../sim/report/viewer/fork/probe.ts';
import type { Probed } from '../../sim/report/viewer/fork/request.ts';
import type { Store } from '../../sim/report/viewer/model/store.ts';
import { opened, recorded, scenarioText } from './examples.ts';
import { slow } from '../helpers/slow.ts';

let runs = 0;

function prober(store: Store) {
  const { header, start } = store;
  const events = store.slice(0, store.count);
  const run = runs++;
  return (step: number): Probed => {
    const result = probe({ type: 'probe', run, shown: [run], header, start, events, step });
    if (result.type === 'failed') throw new Error(result.problem);
    return result;
  };
}

async function replay(text: string) {
  const store = opened(await recorded(text, '1'));
  return { store, at: prober(store) };
}

function fork(store: Store, step: number, edit: Edit) {
  const { header, start } = store;
  const before = store.slice(0, step + 1);
  return answer(
    { type: 'fork', header, start, before, edits: [edit], onward: 'run', after: [] },
    '',
  );
}

const raft = 'name: probe\nprotocol: raft\ncluster_config: { nodes: 3 }\nduration: 1s\n';

slow('timers come due when the run says, forwards and backwards', async () => {
  const { store, at } = await replay(
    `${raft}workload: { clients: 3, operations: register }`.replace('1s', '2s'),
  );
  expect(store.count).toBeGreaterThan(600);
  const last = at(store.count - 1);
  const election = store.slice(0, 50).find(({ stem }) => stem.endsWith(' election'));
  const { index = 0, actor = 0, at: deadline } = election ?? {};
  expect(at(index - 1).nodes[actor]?.timers).toContainEqual({
    name: 'election',
    setAt: 0,
    deadline,
  });
  expect(at(store.count - 1)).toEqual(last);
});

test('the disk of a crashed node lacks the write that was not synced', async () => {
  const diskAfter = async (syncMs: number) => {
    const steps = 'schedule: [fire n1 election, crash n1]\nafter_schedule: stop';
    const { store, at } = await replay(
      `${raft}disk: { sync_ms: ${syncMs} }\ninitial: { n1: [1] }\n${steps}`,
    );
    return at(store.count - 1).nodes[0]?.disk;
  };
  expect(await diskAfter(0)).toMatchObject({ currentTerm: 2, votedFor: 'n1' });
  expect(await diskAfter(5)).toMatchObject({ currentTerm: 1, votedFor: null });
});

test('a one-way partition cuts one direction until it ends', async () => {
  const { store, at } = await replay(
    `${raft}faults: [{ at: 10ms, one-way: { from: n1, to: n2 }, for: 10ms }]`,
  );
  expect([-1, 0, 1].map((step) => at(step).cuts)).toEqual([
    [],
    [{ from: 0, to: 1, flaps: false }],
    [],
  ]);
  expect(store.event(1).fault?.kind).toBe('end');
});

slow('a request forks the run, and the saved scenario repeats the fork', async () => {
  const { store } = await replay(
    scenarioText('lessons/split-brain').replace(/^name:/m, 'duration: 1s\nname:'),
  );
  const done = fork(store, 30, { type: 'request', node: 'n3', command: 'put y 7' });
  if (done.type === 'failed') throw new Error(done.problem);
  expect(opened(done.bytes).event(32)).toMatchObject({ stem: 'n3<-script put', actor: 2 });
  expect(opened(await recorded(done.yaml ?? '', '1')).footer?.hash).toBe(done.hash);
  expect(fork(store, 30, { type: 'request', node: 'n3', command: 'pot y 7' })).toEqual({
    type: 'failed',
    problem: expect.stringContaining('cannot request n3 pot y 7: ') as string,
  });
});

test('a request may not write a key whose history the clients check', async () => {
  const { store } = await replay(`${raft}workload: { clients: 1, operations: register }`);
  const outcome = (command: string) => fork(store, 20, { type: 'request', node: 'n1', command });
  expect(outcome('put k1 999')).toHaveProperty('problem', expect.stringContaining('another key'));
  expect(outcome('put x 999')).toMatchObject({ type: 'done', violation: null });
});

test('a timeout forks the run without moving the time', async () => {
  const { store } = await replay(raft);
  const done = fork(store, -1, { type: 'expire', node: 'n3', timer: 'election' });
  if (done.type === 'failed') throw new Error(done.problem);
  expect(opened(done.bytes).event(1)).toMatchObject({ stem: 'n3 election', at: 0 });
  expect(opened(await recorded(done.yaml ?? '', '1')).footer?.hash).toBe(done.hash);
  expect(fork(store, -1, { type: 'expire', node: 'n3', timer: 'heartbeat' }).type).toBe('failed');
});
