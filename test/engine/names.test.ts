/** Schedules and traces name events. Each kind has its label, and a name finds only its event. */
import { expect, test } from 'vitest';
import { EventKind } from '../../sim/engine/index.ts';
import { describeCommand, eventIdentity, eventLabel } from '../../sim/engine/names.ts';
import { findPending } from '../../sim/engine/names.ts';
import { data } from '../models/puppets.ts';
import { CLIENT, oneClient, place, stage, type Placed } from './stage.ts';

function request(command: object, attempt: number, from = CLIENT): Placed {
  return { kind: EventKind.request, from, payload: { sequence: 4, command, attempt } };
}

function answer(response: object): Placed {
  return { kind: EventKind.response, actor: CLIENT, payload: { sequence: 4, response } };
}

const fields = { a: 'x"', b: NaN, c: null, d: ['p', 1], e: true, f: {}, g: undefined };

test.each<[string, Placed]>([
  ['n2<-n1 Data a=x" b=NaN c=null d=[p,1] e=true', { payload: { type: 'Data', ...fields } }],
  ['n2<-a9 Data id=1', { from: 9 }],
  ['n2<-script get seq=4', request({ type: 'get' }, 1, -1)],
  ['n2<-c1 get seq=4 key=x attempt=2', request({ type: 'get', key: 'x' }, 2)],
  ['c1<-n1 ok seq=4 0', answer({ type: 'ok', value: 0 })],
  ['c1<-n1 ok seq=4', answer({ type: 'ok', value: null })],
  ['c1<-n1 busy seq=4', answer({ type: 'error', code: 'busy' })],
  ['c1<-n1 moved seq=4 "n3"', answer({ type: 'error', code: 'moved', hint: 'n3' })],
  ['c1 invoke', { kind: EventKind.invoke, actor: CLIENT }],
  ['c1 retry', { kind: EventKind.clientTimer, actor: CLIENT, name: 'retry' }],
  ['n2 disk', { kind: EventKind.disk }],
  ['n2 alarm/k', { kind: EventKind.timer, name: 'alarm', key: 'k' }],
  ['fault loss ppm=5', { kind: EventKind.fault, payload: { kind: 'loss', ppm: 5 } }],
])('the label %s', (label, event) => {
  const { world } = stage({ clients: oneClient() });
  expect(eventLabel(world, place(world, event))).toBe(label);
});

test('a command is its type and its fields', () => {
  expect(describeCommand({ type: 'get' })).toBe('get');
  expect(describeCommand({ type: 'put', key: 'x', value: 1 })).toBe('put key=x value=1');
});

test('a stream part names the earlier parts that arrive with it', () => {
  const { world } = stage();
  const stream = { key: 's', up: true };
  const first = place(world, { payload: data(1, stream) });
  place(world, { payload: { type: 'End', stream } });
  place(world, { payload: data(7, stream), from: 2 });
  place(world, { payload: data(8, stream), actor: 2 });
  const last = place(world, { payload: data(3, stream) });
  expect(eventLabel(world, first)).toBe('n2<-n1 Data id=1');
  expect(eventLabel(world, last)).toBe('n2<-n1 Data id=3 after Data id=1, End');
});

test('a name finds the oldest event that has all its words and its hash, and can happen', () => {
  const puppets = stage();
  const { world } = puppets;
  const gone = place(world);
  const oldest = place(world, { payload: data(12) });
  const wanted = place(world, { payload: data(1) });
  world.perform(gone);
  place(world, { payload: data(1) });
  expect(findPending(world, 'n2<-n1 Data')).toBe(oldest);
  expect(findPending(world, ' n2<-n1  Data id=1 ')).toBe(wanted);
  expect(findPending(world, eventIdentity(world, wanted))).toBe(wanted);
  for (const name of ['n2<-n3 Data', 'n2<-n1 Data#0', 'n2<-n1 Data id=1 id=12']) {
    expect(findPending(world, name)).toBeNull();
  }
  puppets.inject({ kind: 'pause', nodes: ['n2'] });
  expect(findPending(world, 'n2<-n1 Data')).toBeNull();
});

test.each([false, true])('of equal messages, the first due needs a fault model: %s', (hasModel) => {
  const { world } = stage(hasModel ? { pausable: [] } : {});
  const messages = [30, 20, 20, 25].map((at) => place(world, { at }));
  const writes = [30, 20].map((at) => place(world, { kind: EventKind.disk, at }));
  place(world, { at: 10, payload: data(2) });
  expect(findPending(world, 'n2<-n1 Data')).toBe(messages[hasModel ? 1 : 0]);
  expect(findPending(world, 'n2 disk')).toBe(writes[0]);
});
