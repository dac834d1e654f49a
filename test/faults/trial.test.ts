/** A trial tells whether a receiver heeds a message, and leaves the receiver as it was. */
import { expect, test } from 'vitest';
import type { AnyProtocol, Forkable } from '../../sim/engine/index.ts';
import { Trial } from '../../sim/faults/index.ts';

class Votes implements Forkable {
  voters: string[] = [];

  get version(): number {
    return this.voters.length;
  }

  fork(): Votes {
    return Object.assign(new Votes(), { voters: this.toPlain() });
  }

  hash(): number {
    return this.version;
  }

  toPlain(): string[] {
    return this.voters.slice();
  }
}

function expectNoted<State extends object>(make: () => State, Vote: (state: State) => void): void {
  const protocol = { durable: [], onMessage: { Vote, Noise() {} } } as unknown as AnyProtocol;
  const receiver = { protocol, nodes: ['n1', 'n2'], id: 'n1', state: make(), nowMs: 0 };
  expect(new Trial(receiver, 'n2', { type: 'Vote' }).isNoted).toBe(true);
  expect(new Trial(receiver, 'n2', { type: 'Noise' }).isNoted).toBe(false);
  expect(receiver.state).toEqual(make());
}

test('it notices a change within a forkable field', () => {
  expectNoted(
    () => ({ votes: new Votes() }),
    ({ votes }) => void votes.voters.push('n2'),
  );
});

test('it notices a change of a state that is forkable as a whole', () => {
  expectNoted(
    () => new Votes(),
    ({ voters }) => void voters.push('n2'),
  );
});

test('it notices a deleted field', () => {
  expectNoted<{ lock?: number }>(
    () => ({ lock: 1 }),
    (state) => void delete state.lock,
  );
});

test('only a handler that throws counts as one, and not a type without a handler', () => {
  const onMessage = {
    Broken() {
      throw new Error('broken');
    },
  };
  const protocol = { durable: [], onMessage } as unknown as AnyProtocol;
  const receiver = { protocol, nodes: ['n1', 'n2'], id: 'n1', state: {}, nowMs: 0 };
  const hasThrown = (type: string) => new Trial(receiver, 'n2', { type }).hasThrown;
  expect(['Broken', 'Unknown'].map(hasThrown)).toEqual([true, false]);
});
