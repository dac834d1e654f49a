/** A world whose nodes do only what a test tells them, and note what happens to them. */
import assert from 'node:assert/strict';
import { defaultNetwork, EventKind, run, timed, World } from '../../sim/engine/index.ts';
import type { AnyMessage, AnyProtocol, Effects, WorldConfig } from '../../sim/engine/index.ts';
import { performFault, type Fault } from '../../sim/faults/index.ts';
import { leaderless } from '../../protocols/common/index.ts';
import type { Trial } from './property.ts';

/** Both are durable. */
export interface Fields {
  a: number;
  b: number;
}

type Action = (effects: Effects<AnyMessage, string>, state: Fields) => unknown;

export interface Note {
  /** `Data` or `Reset` for a message, `persisted`, or the name of a timer. */
  readonly what: string;
  readonly id: number | string;
  readonly node: string;
  readonly at: number;
}

/** In microseconds: at the start, after the kernel's write-back time, and beyond 32 bits. */
const UPTIMES = [0, 0, 31_000_000, 5_000_000_000];

export class Puppets {
  readonly world: World;
  readonly notes: Note[] = [];
  private action: Action = () => null;

  constructor(trial: Trial, config: Partial<WorldConfig>, more: Partial<AnyProtocol> = {}) {
    const note = (what: string, id: Note['id'], node: string): void => {
      this.notes.push({ what, id, node, at: this.world.now });
    };
    const protocol: AnyProtocol = {
      name: 'puppets',
      paper: 'none',
      durable: ['a', 'b'] as never[],
      start: (durable) => ({ a: 0, b: 0, ...durable }),
      onMessage: {
        Data: (_state, _from, message, { self }) => note('Data', (message as Data).id, self),
        Reset: (_state, _from, { stream }, { self }) => note('Reset', stream?.key ?? '', self),
      },
      onTimer: {
        alarm: (_state, { self }, key) => note('alarm', key, self),
        retransmit: (_state, { self }, key) => note('retransmit', key, self),
      },
      onPersisted: (_state, token, { self }) => note('persisted', token, self),
      onRequest: (state, _request, effects) => void this.action(effects, state as Fields),
      observe: leaderless('member'),
      ...more,
    };
    const plain: WorldConfig = {
      seed: String(trial.below(1_000_000)),
      protocol,
      options: {},
      nodes: 3,
      clients: null,
      network: { ...defaultNetwork, shape: 'fixed', latencyUs: 0 },
      disk: { syncUs: 0 },
      invariants: [],
      performFault,
      director: null,
      initialDurable: null,
      careful: true,
    };
    this.world = new World({ ...plain, ...config }, timed);
    this.wait(trial.pick(UPTIMES));
  }

  /** Runs `action` as a handler, if the node is up. */
  act(node: number, action: Action): void {
    const { world } = this;
    this.action = action;
    const event = world.schedule.add(EventKind.request, world.now, node, -1, null, '', '', -1);
    assert.equal(world.perform(event), null);
  }

  inject(fault: Fault): void {
    assert.equal(this.world.perform(this.world.scheduleFault(this.world.now, fault)), null);
  }

  wait(us: number): void {
    const { violation } = run(this.world, { untilUs: this.world.now + us, maxEvents: 100_000 });
    assert.equal(violation, null);
  }
}

export interface Data extends AnyMessage {
  readonly id: number;
}

export function data(id: number, stream?: AnyMessage['stream']): Data {
  return { type: 'Data', id, ...(stream && { stream }) };
}

/** Compares notes, whatever the order of those at the same time. Empties both lists. */
export function assertSameNotes(actual: Note[], expected: Note[]): void {
  const textOf = (notes: Note[]): string =>
    notes
      .map(({ at, node, what, id }) => `${at} ${node} ${what} ${id}`)
      .toSorted()
      .join('\n');
  assert.equal(textOf(actual.splice(0)), textOf(expected.splice(0)));
}
