/**
 * Finds what lacks a handler for an uncaught error, on a second instance that has hooks. A process
 * may survive hundreds of such errors, so that instance is kept, and gets only the newer inputs.
 */
import { wayTo, type Step, type Tick } from '../../machine/index.ts';
import type { Instance } from '../inside/instance.ts';
import { isolated } from '../patches/isolation.ts';
import { asHost } from '../runtime.ts';
import { Hooks } from './hooks.ts';

type Names = readonly (string | null)[];

/** Follows a replay, and names one kind of source: emitters, or code that drops a promise. */
interface Namer {
  nameThrower(error: unknown): string | null;
  /** Turns on further hooks, until the returned function is called. */
  watch?(): () => void;
}

type NamerClass = new (hooks: Hooks) => Namer;

interface Replayer {
  readonly create: () => Instance;
  readonly run: (it: Instance, tick: Tick) => void;
}

class Replay {
  readonly instance: Instance;
  private readonly hooks = new Hooks();
  private readonly namer: Namer;
  private names: (string | null)[] = [];

  constructor(instance: Instance, Kind: NamerClass) {
    this.instance = instance;
    this.namer = new Kind(this.hooks);
    this.hooks.listen('onUnhandled', (error) => {
      this.names.push(asHost(() => this.namer.nameThrower(error)));
    });
  }

  /** Returns the names for the last step. */
  advance(steps: readonly Step<Tick>[], run: Replayer['run']): Names {
    const stop = this.namer.watch?.();
    try {
      isolated(() =>
        this.hooks.during(() => {
          for (const { data } of steps) {
            this.names = [];
            run(this.instance, data);
          }
        }),
      );
    } finally {
      stop?.();
    }
    return this.names;
  }
}

export class UncaughtReplays {
  private readonly Kind: NamerClass;
  private readonly found = new WeakMap<Step<Tick>, Names>();
  /** By host: its latest replay, and the step that this has reached. */
  private readonly parked = new Map<string, { replay: Replay; at: Step<Tick> }>();

  constructor(Kind: NamerClass) {
    this.Kind = Kind;
  }

  /** For each uncaught error of the step `last`, what has thrown it. */
  namesAt(host: string, last: Step<Tick>, { create, run }: Replayer): Names {
    const known = this.found.get(last);
    if (known !== undefined) return known;
    const parked = this.parked.get(host);
    this.parked.delete(host);
    const { from, missed } = wayTo(last, (step) => step === parked?.at);
    const replay = parked?.at === from ? parked.replay : new Replay(create(), this.Kind);
    if (replay !== parked?.replay) parked?.replay.instance.dispose();
    const names = replay.advance(missed, run);
    this.parked.set(host, { replay, at: last });
    this.found.set(last, names);
    return names;
  }
}
