/** Where a client with `avoidMs` sends its requests when nodes do not answer. */
import { expect, test } from 'vitest';
import { clientOf, type ClientPolicy } from '../../protocols/common/client.ts';
import type { ClientEffects, Completion } from '../../sim/engine/index.ts';
import { defaultClientOptions } from '../helpers/workloads.ts';

const AVOID_MS = 5000;

/** Makes one write at each time. Every random choice is n1, and only n2 answers. */
function eventsOf(policy: ClientPolicy, timesMs: readonly number[]): string {
  const events: string[] = [];
  let nowMs = 0;
  let timer: string | null = null;
  const effects = {
    nodes: ['n1', 'n2', 'n3'],
    now: () => nowMs,
    choose: () => 0,
    send: (to: string) => events.push(to),
    complete: ({ type }: Completion) => events.push(type),
    setTimer: (name: string) => (timer = name),
    cancelTimer: () => (timer = null),
  } as unknown as ClientEffects;
  const client = clientOf(policy);
  const state = client.start({ ...defaultClientOptions, avoidMs: AVOID_MS }, effects);
  for (const [sequence, ms] of timesMs.entries()) {
    nowMs = ms;
    client.onOperation(
      state,
      { client: 'c1', sequence, attempt: 1, command: { type: 'put' } },
      effects,
    );
    while (state.request !== null) {
      if (events.at(-1) === 'n2')
        client.onResponse(state, 'n2', sequence, { type: 'ok', value: null }, effects);
      else client.onTimer(state, timer ?? '', effects);
    }
  }
  return events.join(' ');
}

test('a client avoids a silent node for a while, and then tries it again', () => {
  const events = eventsOf({ begins: 'anywhere', mayMove: () => true }, [0, AVOID_MS - 1, AVOID_MS]);
  expect(events).toBe('n1 n2 ok n2 ok n1 n2 ok');
});

test('a write that cannot move ends as unknown, and the next goes elsewhere', () => {
  expect(eventsOf({ begins: 'anywhere', mayMove: () => false }, [0, 1])).toBe('n1 n1 info n2 ok');
});

test('a session that is bound to its node stays there', () => {
  const events = eventsOf({ begins: 'where it succeeded', mayMove: () => false }, [0, 1]);
  expect(events).toMatch(/^((n1 ){10}info ?){2}$/);
});
