/** The member as a protocol. */
import { agreement } from 'schism/engine';
import {
  mixString,
  type Effects,
  type Forkable,
  type Protocol,
} from '../../../sim/engine/index.ts';
import { brokenAmong, type Assumption } from './assumptions.ts';
import { hear, newMember, TEXT, tick, TICK_MS, type Beat, type Member } from './member.ts';

/** A protocol has no files, so it says itself what damage does to a stored value. */
class StoredText implements Forkable {
  text = TEXT;
  version = 0;

  fork(): StoredText {
    return Object.assign(new StoredText(), this);
  }
  hash(lane: number): number {
    return mixString(lane, this.text);
  }
  toPlain(): string {
    return this.text;
  }
  damage(choose: (bound: number) => number): void {
    this.text = choose(2) === 0 ? this.text.replace('w', 'W') : this.text.slice(0, -1);
    this.version++;
  }
}

type State = { member: Member; stored: StoredText; hasUnsynced: boolean };

const steadyMs = (effects: Effects<Beat, 'tick'>) => effects.monotonic?.() ?? effects.now();

export function protocolModule(assumed: readonly Assumption[]) {
  const protocol: Protocol<State, Beat, 'tick', object> = {
    name: 'heartbeats',
    paper: 'a test',
    durable: ['stored', 'hasUnsynced'],
    takesPuts: false,
    start(durable, _options, effects) {
      const { stored = new StoredText(), hasUnsynced = true } = durable ?? {};
      const found = durable && { hasUnsynced, text: stored.text };
      const { nodes, self } = effects;
      effects.persist();
      effects.setTimer('tick', TICK_MS, TICK_MS);
      const member = newMember(nodes.indexOf(self), nodes.length, found, steadyMs(effects));
      return { member, stored, hasUnsynced };
    },
    onMessage: {
      Beat: ({ member }, from, beat, effects) =>
        hear(member, effects.nodes.indexOf(from), beat, steadyMs(effects)),
    },
    onTimer: {
      tick(state, effects) {
        for (const [to, beat] of tick(state.member, steadyMs(effects), effects.now()))
          effects.send(`n${to + 1}`, beat);
        // Two writes in a row, of which only a power cut can lose the second.
        for (const hasUnsynced of [false, true]) {
          state.hasUnsynced = hasUnsynced;
          effects.persist({ barrier: false });
        }
        effects.setTimer('tick', TICK_MS, TICK_MS);
        const broken = brokenAmong(assumed, state.member);
        if (broken !== undefined) throw new Error(`it assumed: ${broken}`);
      },
    },
    onRequest() {},
    observe: () => ({
      role: 'member',
      epoch: 0,
      leads: false,
      leader: null,
      decided: 0,
      applied: 0,
      log: null,
    }),
  };
  const sameSize = agreement((state: State) => [state.member.heard.length], { id: 'test/size' });
  return { protocol, invariants: [sameSize] };
}
