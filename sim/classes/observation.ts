/** Reads what `observe` returns. Its fields say which invariants apply. */
import { readRaftState, type ServerObservation } from '../../invariants/index.ts';
import type { Plain } from '../engine/index.ts';
import { isFields, type Fields } from './values.ts';

export type Shape = 'raft' | 'election' | 'other';

const FROM_ZERO =
  'log[0].index is 0, but entries count from 1: add 1 to each index and to commitIndex';

export function shapeOf(seen: Fields): Shape {
  if ('commitIndex' in seen) return 'raft';
  if (!('term' in seen)) return 'other';
  if ('log' in seen && !('decisions' in seen)) return 'raft';
  return 'role' in seen ? 'election' : 'other';
}

/** The observation, or a sentence that says what is wrong. */
export function observationOf(seen: Fields, shape: Shape): ServerObservation | string {
  const observation = commonFieldsOf(seen, shape);
  const { recovering = null } = seen;
  if (typeof observation === 'string' || recovering === null) return observation;
  if (typeof recovering !== 'boolean') {
    return `recovering is ${JSON.stringify(recovering)}, expected true or false`;
  }
  return { ...observation, recovering };
}

function commonFieldsOf(seen: Fields, shape: Shape): ServerObservation | string {
  const { role = 'node', decisions = [] } = seen;
  if (typeof decisions !== 'object' || decisions === null) {
    return `decisions is ${JSON.stringify(decisions)}, expected an array, object or Map of values`;
  }
  // A quorum of the larger size can both elect and decide.
  const { quorum = Math.max(Number(seen['prepareQuorum']), Number(seen['acceptQuorum'])) } = seen;
  const stated = typeof quorum === 'number' && Number.isInteger(quorum) && quorum > 0 && { quorum };
  if (shape === 'raft') {
    const server = countsFromZero(seen) ? FROM_ZERO : readRaftState(seen);
    if (typeof server === 'string' || !stated) return server;
    // A smaller quorum may commit, but cannot elect.
    const groups = server.electorates ?? [];
    const isLarge =
      groups.length > 0 && groups.every(({ length }) => 2 * stated.quorum > length + 2);
    return isLarge ? { ...server, ...stated } : server;
  }
  const decided = Object.values(decisions).filter((value) => value !== null).length;
  if (shape === 'election') {
    const server = readRaftState({ ...seen, commitIndex: 0, log: [] });
    return typeof server === 'string'
      ? server
      : { ...server, decided, applied: decided, log: null, ...stated };
  }
  const epoch = seen['epoch'] ?? seen['view'] ?? seen['term'] ?? 0;
  if (typeof epoch !== 'number') return `the epoch is ${JSON.stringify(epoch)}, expected a number`;
  if (typeof role !== 'string') return `role is ${JSON.stringify(role)}, expected a word`;
  const leads = /^(?:leader|primary)$/i.test(role);
  const { electorates } = seen;
  return {
    role,
    epoch,
    leads,
    leader: null,
    decided,
    applied: decided,
    log: null,
    ...stated,
    ...(isListOfGroups(electorates) && { electorates }),
  };
}

function isListOfGroups(value: unknown): value is readonly (readonly string[])[] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((group) => Array.isArray(group) && group.every((id) => typeof id === 'string'))
  );
}

/** An entry with the index 0 would count as a placeholder, and never be compared. */
function countsFromZero({ log }: Fields): boolean {
  const first: unknown = Array.isArray(log) ? log[0] : null;
  return isFields(first) && first['index'] === 0 && Number(first['term']) > 0;
}

/** What invariants see of a node that is still starting: the same fields, all empty. */
export function blankLike(seen: Fields, shape: Shape): Fields {
  const fields = Object.entries(seen).map(([name, value]) => [name, emptyLike(value)]);
  const blank = Object.fromEntries(fields) as Record<string, Plain>;
  if (shape !== 'other') {
    for (const name of ['snapshot', 'electionTimeoutMs', 'electorates']) delete blank[name];
  }
  return { ...blank, role: 'starting' };
}

function emptyLike(value: Plain | undefined): Plain {
  if (typeof value === 'number') return 0;
  if (Array.isArray(value)) return Object.freeze([]);
  return isFields(value) ? Object.freeze({}) : null;
}
