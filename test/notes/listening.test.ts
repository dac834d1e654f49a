/** Notes reach observers, traces and the viewer, and leave the run unchanged. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Machine, requestText } from '../../protocols/common/index.ts';
import { batchText } from '../../protocols/pbft/holdings.ts';
import { paperRules, raft as raftWith } from '../../protocols/raft/api.ts';
import { erase, type AnyProtocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { effectAt } from '../../sim/report/viewer/model/sentences.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import {
  diffTraces,
  eventLine,
  notesIn,
  readTrace,
  type Trace,
  type TraceEvent,
} from '../../sim/trace/index.ts';
import { withoutNotes } from '../../sim/trace/notes.ts';
import { runScenario, type RunObserver } from '../../sim/trace/run-scenario.ts';
import { opened, recorded } from '../viewer/examples.ts';

test('the text is built only for a listener, and the hash is the same', () => {
  let built = 0;
  const hashWith = (observer: RunObserver): string => {
    const prepared = subject({
      protocol: 'raft',
      cluster_config: { nodes: 2 },
      duration: '500ms',
    }).prepare('1');
    const raft = prepared.world.protocol;
    const protocol: AnyProtocol = {
      ...raft,
      start(durable, options, effects) {
        effects.note?.('start', `starts as number ${++built}`);
        return raft.start(durable, options, effects);
      },
    };
    const world = { ...prepared.world, protocol };
    return runScenario({ ...prepared, world }, { observers: [observer] }).hash;
  };
  const hash = hashWith({ afterEvent() {}, onLog() {} });
  expect(built).toBe(0);

  const heard: unknown[] = [];
  expect(hashWith({ afterEvent() {}, onNote: (...note) => void heard.push(note) })).toBe(hash);
  expect(heard).toContainEqual([1, { kind: 'start', text: 'starts as number 2' }]);
});

test('a rule that counts its calls gives the same run, and the true reason, to a listener', () => {
  const fields = { protocol: 'raft', cluster_config: { nodes: 3 }, duration: '1s' };
  const hashWith = (observer: RunObserver): string => {
    let calls = 0;
    const protocol = erase(raftWith({ ...paperRules, voteIsFree: () => ++calls > 2 }));
    const prepared = subject(fields).prepare('1');
    const world = { ...prepared.world, protocol };
    return runScenario({ ...prepared, world }, { observers: [observer] }).hash;
  };
  const kinds: string[] = [];
  const hash = hashWith({ afterEvent() {}, onNote: (_node, { kind }) => void kinds.push(kind) });
  expect(hash).toBe(hashWith({ afterEvent() {} }));
  expect(kinds.slice(0, 2)).toEqual(['vote-taken', 'vote-taken']);
});

test('a note without a text is refused in words', () => {
  const prepared = subject({ protocol: 'raft', cluster_config: { nodes: 1 } }).prepare('1');
  const protocol: AnyProtocol = {
    ...prepared.world.protocol,
    onTimer: { election: (_state, effects) => effects.note?.('timeout', undefined as never) },
  };
  const world = { ...prepared.world, protocol };
  const observers = [{ afterEvent() {}, onNote() {} }];
  const { violation } = runScenario({ ...prepared, world }, { observers });
  expect(violation?.message).toContain('note: expected a kind and a text');
});

const bytes = await recorded(readFileSync('scenarios/raft/figure-8.yaml', 'utf8'), '1');
const figure8 = readTrace(bytes).trace as Trace;

test("a trace and the viewer give Figure 8's reason", () => {
  const reason =
    'n1 commits entry 2 by counting replicas (n1 n2 n3), ' +
    'although the entry is from the earlier term 2';
  const event = figure8.events.find((one) =>
    notesIn(one)[0]?.text.startsWith('commits'),
  ) as TraceEvent;
  expect(eventLine(figure8.header, event)).toContain(reason);
  const store = opened(bytes);
  expect(effectAt({ store, states: new States(store) }, event.index)).toContain(reason);
});

test('a trace from before notes has the same events', () => {
  const events = figure8.events.map(withoutNotes);
  expect(events.flatMap(notesIn)).toEqual([]);
  expect(diffTraces({ ...figure8, events }, figure8).index).toBeNull();
});

test('different requests do not print alike', () => {
  const command = { type: 'put', key: 'x', value: 1 };
  const signature = { signer: 'c1', tag: 0 };
  const texts = [1, 2].map((sequence) =>
    batchText([{ client: 'c1', sequence, command, signature }]),
  );
  expect(texts).toEqual(['"x=1" (c1/1)', '"x=1" (c1/2)']);
  expect(requestText({ type: 'cas', key: 'x', from: 1, to: 2 })).toBe('cas x from=1 to=2');
});

test('a request is no duplicate once its own timestamp expires its session', () => {
  const machine = Machine.empty();
  const request = { client: 'c1', sequence: 1, command: { type: 'add', key: 'x', by: 1 } };
  expect(machine.wouldSkip(request, 0)).toBe(false);
  machine.apply(request, 0);
  expect(machine.wouldSkip(request, 1e12)).toBe(false);
  expect(machine.wouldSkip(request, 1)).toBe(true);
});
