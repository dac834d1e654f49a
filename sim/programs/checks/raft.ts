/** Treats programs that observe `{ role, term, commitIndex, log }` as Raft servers. */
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
 * A server's observed state when a blocking sync began. In the simulation its code continues at
 * once, but in production it would wait. Until the sync ends, a crash may undo all later state.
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
  /** It follows from the program's inputs, which are already hashed. */
  hash(): number {
    return 0;
  }
  toPlain(): Plain {
    return null;
  }
}

/** Only Raft servers need their earlier state. */
export function beforeSync(shown: Shown): { readonly before?: BeforeSync } {
  return isRaftState(shown) ? { before: new BeforeSync(shown) } : {};
}

interface Process {
  readonly shown: Shown;
  readonly blocked: readonly { readonly before?: BeforeSync }[];
  readonly ended: object | null;
}

const known = new WeakMap<Shown, ServerObservation | string>();

/** Returns null unless it is a running server. A string describes an invalid observation. */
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

/** `isNamed`: the scenario names a Raft invariant, so an incomplete observation is an error. */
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
