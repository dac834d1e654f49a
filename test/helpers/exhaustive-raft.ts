/** A bounded Raft for exhaustive search. Anything that the bounds do not allow cannot happen. */
import { figure3, internal } from '../../protocols/raft/invariants/index.ts';
import type { Command } from '../../sim/engine/index.ts';
import { isInertReply } from '../../protocols/raft/entry-exhaustive-search.ts';
import { WorldModel } from '../../sim/search/model-checker/world/model.ts';
import { raftWorld } from './worlds/raft.ts';

export interface RaftBounds {
  readonly mutants?: readonly string[];
  readonly nodes?: number;
  readonly terms?: number;
  readonly requests?: number;
  /** The initial members and the membership changes. With these, nodes are not symmetric. */
  readonly members?: readonly string[];
  readonly changes?: readonly Command[];
  readonly crashes?: number;
  readonly repeats?: number;
  /** The total number of election timeouts. Default: as many as the terms allow. */
  readonly elections?: number;
  readonly heartbeats?: number;
  /** The number of CheckQuorum checks. If absent, CheckQuorum is off. */
  readonly quorumChecks?: number;
  readonly diskSyncUs?: number;
  readonly symmetric?: boolean;
  /** Drops replies that can no longer have an effect. */
  readonly forgetInert?: boolean;
}

export function boundedRaft(wanted: RaftBounds = {}): WorldModel {
  const { mutants = [], nodes = 3, diskSyncUs = 0, elections, heartbeats = 0 } = wanted;
  const invariants = [...figure3, ...internal];
  const { changes = [], members = null, quorumChecks } = wanted;
  const options = { members, checkQuorum: quorumChecks !== undefined };
  const { config } = raftWorld({ nodes, diskSyncUs, mutants, invariants, options });
  return new WorldModel(config, {
    maxEpoch: wanted.terms ?? 2,
    requests: [
      ...changes,
      ...Array.from({ length: wanted.requests ?? 0 }, (_, i) => ({
        type: 'put',
        key: 'x',
        value: i + 1,
      })),
    ],
    crashes: wanted.crashes ?? 0,
    repeats: wanted.repeats ?? 0,
    timers: {
      heartbeat: heartbeats,
      quorum: quorumChecks ?? 0,
      ...(elections === undefined ? {} : { election: elections }),
    },
    symmetric: wanted.symmetric ?? changes.length === 0,
    ...(wanted.forgetInert === true ? { inert: isInertReply } : {}),
  });
}
