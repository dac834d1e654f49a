/** Chooses the invariants that the observation of a node allows. */
import { anyRaft, everyNode, frozenAgreement, type Decisions } from '../../invariants/index.ts';
import { ifFieldsFit, replicaIn, sameDataOf } from '../../invariants/index.ts';
import type { ServerObservation, VoteSource } from '../../invariants/index.ts';
import type { Invariant, Monitor, WorldView } from '../engine/index.ts';
import { clusterDecides, decidesAfterLies, everyMemberDecides } from '../progress/index.ts';
import type { ClassCode } from './code.ts';
import { confirmedWriteCommitted } from './confirmed-writes.ts';
import { mistake } from './errors.ts';
import { compareCommands, comparingHiddenFields } from './hidden-fields.ts';
import { shapeOf } from './observation.ts';
import type { Probed } from './probe.ts';
import type { ClassState } from './protocol.ts';

export interface Checks {
  readonly invariants: readonly Invariant[];
  readonly unpromised: readonly Invariant[];
  readonly voters: VoteSource;
}

function inputsAt({ nodes }: WorldView, node: number): ClassState['$inputs'] | undefined {
  return (nodes[node]?.state as ClassState | null | undefined)?.$inputs;
}

function syncedObservation(world: WorldView, node: number): ServerObservation | null {
  return inputsAt(world, node)?.synced.observation ?? null;
}

function votersOf(code: ClassCode): VoteSource {
  return {
    observe: ({ $inputs }: ClassState) => $inputs.last?.seen ?? null,
    isWorking: ({ $inputs }: ClassState) => $inputs.synced.openWork > 0,
    mistake: (text) => mistake(code, 'observe', text),
  };
}

export function invariantsFor(code: ClassCode, probed: Probed): Checks {
  const voters = votersOf(code);
  const { seen } = probed;
  const shape = shapeOf(seen);
  const agreed = 'decisions' in seen ? [agreementFor(probed)] : [];
  const showsDecisions = shape === 'raft' || 'decisions' in seen;
  const progress =
    probed.takesCommands && showsDecisions
      ? [everyMemberDecides, clusterDecides, decidesAfterLies]
      : [];
  const further = [ifFieldsFit(sameDataFor(code)), ...progress];
  if (shape === 'other') return { invariants: agreed, unpromised: further, voters };
  const { invariants, unpromised } = anyRaft(true, {
    ...everyNode,
    read: syncedObservation,
    factAt: (world, node) =>
      compareCommands(world, node, (one) => inputsAt(world, one)?.observation?.log ?? null),
    isWriting: (world, node) => inputsAt(world, node)?.isWriting === true,
    isWorking: (world, node) => (inputsAt(world, node)?.synced.openWork ?? 0) > 0,
  });
  const applies = ({ id }: Invariant) => shape === 'raft' || id === 'raft/election-safety';
  return {
    invariants: [...invariants.filter(applies), ...agreed],
    unpromised: [...unpromised, ...further, ...(shape === 'raft' ? [confirmedWriteCommitted] : [])],
    voters,
  };
}

function sameDataFor(code: ClassCode): Invariant {
  return sameDataOf((world, node) => {
    const seen = inputsAt(world, node)?.last?.seen ?? null;
    return seen === null ? null : replicaIn(seen, (text) => mistake(code, 'observe', text));
  });
}

/** A first block, which all nodes have from the start, does not show that they can agree. */
function judgedAbove(initial: number, monitor: Monitor, hasMore = false): Monitor {
  return {
    afterEvent(world, node) {
      hasMore ||= (inputsAt(world, node)?.observation?.decided ?? 0) > initial;
      return monitor.afterEvent(world, node);
    },
    tallied: (world) => monitor.tallied?.(world) ?? [],
    fork: () => judgedAbove(initial, monitor.fork(), hasMore),
    get judged() {
      return hasMore && monitor.judged === true;
    },
  };
}

function agreementFor({ seen, takesCommands }: Probed): Invariant {
  const invariant = frozenAgreement((state) => (state as ClassState)['decisions'] as Decisions);
  const create = (world: WorldView): Monitor => comparingHiddenFields(invariant.create(world));
  if (!takesCommands) return { ...invariant, create };
  const initial = Object.values(seen['decisions'] ?? []).filter((value) => value !== null).length;
  return { ...invariant, create: (world) => judgedAbove(initial, create(world)) };
}
