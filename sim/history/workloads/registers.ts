/** Reads, writes, deletions and compare-and-swaps of one register or of a map of them. */
import { finish, hashPlain, mixString } from '../../engine/index.ts';
import type { Command, Completion, Plain } from '../../engine/index.ts';
import { withProbability, chooseKey, oneKey, uniqueNumber } from './operations.ts';
import type { Choose, KeyChoice, Operations } from './operations.ts';

type Mix = {
  /** The percentage of all operations. */
  readonly readPercent: number;
  /** The percentage of the operations that are not reads. */
  readonly casPercent: number;
  /**
   * Values are random, from 1 to this number. With null every write has a unique value, which makes
   * histories cheap to check and bugs easy to see.
   */
  readonly distinctValues: number | null;
};

export type RegisterConfig = Mix & { readonly kind: 'register' };

export type MapConfig = Mix &
  KeyChoice & {
    readonly kind: 'map';
    /** The percentage of the operations that are neither reads nor compare-and-swaps. */
    readonly deletePercent: number;
  };

/**
 * A compare-and-swap expects the value that its client last saw, as in a read-modify-write. It
 * succeeds unless another client wrote in between.
 */
export class Registers implements Operations {
  private readonly config: MapConfig;
  private readonly clients: number;
  /** What each client last saw under each key it used: `2/k1`. */
  private readonly seen: Map<string, Plain>;

  constructor(
    config: RegisterConfig | MapConfig,
    clients: number,
    seen: ReadonlyMap<string, Plain> = new Map(),
  ) {
    this.config =
      config.kind === 'map' ? config : { ...config, ...oneKey, kind: 'map', deletePercent: 0 };
    this.clients = clients;
    this.seen = new Map(seen);
  }

  next(client: number, sequence: number, choose: Choose): Command {
    const { readPercent, casPercent, deletePercent, distinctValues } = this.config;
    const key = chooseKey(this.config, choose);
    if (withProbability(readPercent, choose)) return { type: 'get', key };
    const isSwap = withProbability(casPercent, choose);
    if (!isSwap && withProbability(deletePercent, choose)) return { type: 'delete', key };
    const value =
      distinctValues === null
        ? uniqueNumber(this.clients, client, sequence)
        : choose(distinctValues) + 1;
    if (!isSwap) return { type: 'put', key, value };
    return { type: 'cas', key, from: this.seen.get(`${client}/${key}`) ?? null, to: value };
  }

  ended(client: number, command: Command, completion: Completion): void {
    if (this.config.casPercent === 0 || completion.type !== 'ok') return;
    this.seen.set(`${client}/${command['key'] as string}`, valueAfter(command, completion.value));
  }

  hash(lane: number): number {
    let sum = 0;
    for (const [name, value] of this.seen) {
      sum = (sum + finish(hashPlain(mixString(lane, name), value))) | 0;
    }
    return sum;
  }

  fork(): Registers {
    return new Registers(this.config, this.clients, this.seen);
  }
}

/** The register's value right after an operation with this result. */
function valueAfter(command: Command, answer: Plain): Plain {
  switch (command.type) {
    case 'get':
      return answer;
    case 'cas': {
      // An answer of another shape is for the checks of the history to judge.
      const { swapped, saw } = (answer ?? {}) as {
        readonly swapped: boolean;
        readonly saw?: Plain;
      };
      return (swapped ? command['to'] : saw) ?? null;
    }
    default:
      return command['value'] ?? null;
  }
}
