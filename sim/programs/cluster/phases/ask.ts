/** Queries a fork of a stand-in. This does not affect the run or appear in its trace. */
import type { Effects, AnyMessage, Plain, World } from '../../../engine/index.ts';
import { momentOf, type Input, type Moment, type Process } from '../../machine/index.ts';
import { isolated } from '../../node/index.ts';
import { checkSimulated } from '../not-simulated.ts';
import type { ProgramState } from '../protocol.ts';

/** A mistake in the test's query, such as a table that does not exist. */
export class QuestionError extends Error {}

const PATIENCE_MS = 30_000;

export class StandInFork {
  readonly life: Process;
  private readonly id: string;
  private readonly program: string;
  private moment: Moment;

  constructor(world: World, index: number) {
    const node = world.own(index);
    const actions = world.nodeActions as unknown as {
      of(one: object): Effects<AnyMessage, string>;
    };
    const state = node.state as ProgramState;
    this.id = node.id;
    this.program = state.program;
    this.life = state.life.fork();
    this.moment = {
      ...momentOf(actions.of(node), state.setupMs),
      diskError: null,
      slowSyncs: undefined,
    };
  }

  /** Advances the fork's virtual time until it has answered. */
  ask(name: string, ...given: Plain[]): unknown {
    const until = this.moment.steady + PATIENCE_MS;
    let [input, wakeAt]: [Input, number] = [{ kind: 'ask', name, given }, this.moment.steady];
    while (wakeAt <= until) {
      const passedMs = Math.max(0, wakeAt - this.moment.steady);
      const { wall, steady } = this.moment;
      this.moment = { ...this.moment, wall: wall + passedMs, steady: steady + passedMs };
      const outputs = isolated(() => this.life.take(input, this.moment));
      const { life, program } = this;
      checkSimulated({ life, program, shown: outputs.shown ?? {} }, outputs.end, this.id);
      const [kind, text = ''] = outputs.reports.at(-1) ?? [];
      if (kind === 'answer') return JSON.parse(text);
      if (kind === 'refusal') throw new QuestionError(`${this.id}: ${text}`);
      // After a wake-up, a process reports its next timer if it has one.
      wakeAt = outputs.wakeAt ?? (input.kind === 'wake' ? Infinity : wakeAt);
      input = { kind: 'wake' };
    }
    throw new QuestionError(`${this.id} does not answer; does the query wait for a lock?`);
  }
}
