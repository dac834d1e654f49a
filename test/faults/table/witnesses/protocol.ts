/** The witness as a protocol. A write has two equal fields, and a value that can be damaged. */
import { leaderless } from '../../../../protocols/common/index.ts';
import type { Effects, Forkable, Protocol } from '../../../../sim/engine/index.ts';
import { beatsOf, line, TICK_MS, type Found } from './witness.ts';

class Seal implements Forkable {
  version: number;

  constructor(version = 0) {
    this.version = version;
  }

  fork = (): Seal => new Seal(this.version);
  hash = (lane: number): number => this.version + lane;
  toPlain = (): number => this.version;

  damage(): void {
    this.version++;
  }
}

type Stored = { head: number; tail: number; seal: Seal };
type State = Stored & { life: number; tick: number; isWriting: boolean };
type Beat = { type: 'Beat'; beat: string };
type Actions = Effects<Beat, 'tick'>;

function say(effects: Actions, ...words: readonly unknown[]): void {
  const text = line(effects.now(), effects.monotonic?.() ?? 0, words);
  effects.log({ event: 'printed', context: { text } });
}

function found({ head, tail, seal }: Stored): Found {
  if (seal.version > 0) return [head, 'damaged'];
  return [Math.min(head, tail), head === tail ? 'whole' : 'torn'];
}

export const protocol: Protocol<State, Beat, 'tick', object> = {
  name: 'witness',
  paper: 'a witness of faults',
  durable: ['head', 'tail', 'seal'],
  takesPuts: false,
  versions: 3,
  driftBoundPpm: ({ driftPpm }: { driftPpm?: number }) => driftPpm || null,
  start(durable, _options, effects) {
    const [records, rest] = found({ head: 0, tail: 0, seal: new Seal(), ...durable });
    say(effects, 'start', effects.version);
    say(effects, 'found', records, rest);
    effects.setTimer('tick', TICK_MS, TICK_MS);
    const life = effects.choose(1_000_000_000);
    return { head: records, tail: records, seal: new Seal(), life, tick: 0, isWriting: false };
  },
  onTimer: {
    tick(state, effects) {
      say(effects, 'tick');
      effects.setTimer('tick', TICK_MS, TICK_MS);
      for (const [to, beat] of beatsOf(effects.self, state.life, ++state.tick)) {
        say(effects, 'sent', beat);
        effects.send(to, { type: 'Beat', beat });
      }
      if (state.isWriting) return;
      state.isWriting = true;
      state.tail = ++state.head;
      say(effects, 'write', state.head);
      effects.persist({ barrier: false });
    },
  },
  onMessage: { Beat: (_state, _from, { beat }, effects) => say(effects, 'got', beat) },
  onPersisted(state, _token, effects) {
    state.isWriting = false;
    say(effects, 'synced', state.head);
  },
  onStop(_state, effects) {
    say(effects, 'sigterm');
    effects.exit?.();
  },
  onRequest() {},
  observe: leaderless('witness'),
};

/** A protocol must have something to check. */
export const invariants = { 'the nodes are witnesses': (): boolean => true };

export const defaultOptions = { driftPpm: 0 };
