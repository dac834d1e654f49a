/** Programs that observe `{ role, term, commitIndex, log }` are servers of Raft. */
import {
  anyRaft,
  isRaftState,
  readRaftState,
  resemblesRaftState,
} from '../../../invariants/index.ts';
import type { ServerObservation } from '../../../invariants/index.ts';
import { ModuleError, type Forkable, type Plain, type WorldView } from '../../engine/index.ts';

type Shown = Readonly<Record<string, Plain>>;

/**
 * What a server had observed when a blocking sync began. Its code runs on at once here, but in
 * production it would wait: until the sync ends, a crash may undo all that it observes after it.
 */
export class BeforeSync implements Forkable {
  readonly version = 0;
  readonly shown: Shown;

  constructor(shown: Shown) {
    this.shown = shown;
  }
  fork(): BeforeSync {
    return this;
  }
  /** It follows from the program's inputs, which count already. */
  hash(): number {
    return 0;
  }
  toPlain(): Plain {
    return null;
  }
}

/** Other programs have nothing to hold back. */
export function beforeSync(shown: Shown): { readonly before?: BeforeSync } {
  return isRaftState(shown) ? { before: new BeforeSync(shown) } : {};
}

interface Process {
  readonly shown: Shown;
  readonly blocked: readonly { readonly before?: BeforeSync }[];
  readonly ended: object | null;
}

const known = new WeakMap<Shown, ServerObservation | string>();

/** Null: it is no running server. A string says what is wrong with its observation. */
function read(state: Process, isServer: (shown: Shown) => boolean) {
  const shown = state.blocked[0]?.before?.shown ?? state.shown;
  if (state.ended !== null || !isServer(shown)) return null;
  const seen = known.get(shown) ?? readRaftState(shown);
  known.set(shown, seen);
  return seen;
}

export function serverObservation(state: Process): ServerObservation | null {
  const seen = read(state, isRaftState);
  return typeof seen === 'string' ? null : seen;
}

/** `isNamed`: the scenario names one of them, so an incomplete observation is a mistake. */
export function raftInvariants(isDefault: boolean, isNamed: boolean): ReturnType<typeof anyRaft> {
  return anyRaft(isDefault, {
    isGuess: !isNamed,
    read({ nodes, nodeIds }: WorldView, node: number) {
      const state = (nodes[node]?.state ?? null) as Process | null;
      const seen = state && read(state, isNamed ? resemblesRaftState : isRaftState);
      if (typeof seen === 'string') throw new ModuleError(String(nodeIds[node]), 'observe', seen);
      return seen;
    },
  });
}
