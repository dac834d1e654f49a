/** Where the fields of a node differ from what stories suggest. */
import type { RuleMisuse } from '../engine/index.ts';
import type { RuleCode } from './code.ts';
import { isIndex, type Read } from './reads.ts';
import type { Fields } from './view.ts';

/** A short run does not show every role. */
export const ROLES: ReadonlyMap<string, readonly string[]> = new Map([
  ['raft', ['follower', 'pre-candidate', 'candidate', 'leader']],
  ['multi-paxos', ['follower', 'candidate', 'leader']],
  ['pbft', ['backup', 'primary', 'changing view']],
]);

/** The observed fields for words that other implementations use. */
export const OUR_WORDS: ReadonlyMap<string, string> = new Map([
  ['isLeader', 'leads'],
  ['isPrimary', 'leads'],
  ['state', 'role'],
  ['term', 'epoch'],
]);

/** The first ballot of Multi-Paxos, `1.n1`, is above this. */
const BALLOT_ROUND = 10_000;

export function misuseIn(read: Read, protocol: string, code: RuleCode): RuleMisuse | null {
  const { owner, name, value } = read;
  if ('termAt' in owner && isUseOfArray(read)) return 'log-as-array';
  if (name === Symbol.toPrimitive && value === undefined && isWithoutText(owner)) {
    return 'object-as-number';
  }
  if (value === null && code.optional.includes(String(name))) return 'null-as-undefined';
  if (name === 'leader' && code.testsLeader && typeof value === 'string' && 'leads' in owner) {
    return 'leader-as-flag';
  }
  if (protocol !== 'multi-paxos' || (name !== 'ballot' && name !== 'promised')) return null;
  const { role, seen } = owner as Fields;
  if (seen === undefined) return null;
  const isRound = code.comparisons.some(
    ({ field, literal }) => field === name && Number(literal) > 0 && Number(literal) < BALLOT_ROUND,
  );
  if (isRound) return 'ballot-as-round';
  return name === 'ballot' && role === 'follower' && value !== seen ? 'ballot-of-follower' : null;
}

function isUseOfArray({ owner, name, parameters }: Read): boolean {
  if (name === 'at' && parameters) return Number(parameters[0]) < 0;
  if (name === 'slice' && parameters) return parameters.length < 2 || Number(parameters[0]) < 1;
  if (name in owner) return false;
  return name === Symbol.iterator || name === 'toJSON' || isIndex(String(name));
}

function isWithoutText(owner: object): boolean {
  return owner.toString === Object.prototype.toString && owner.valueOf === Object.prototype.valueOf;
}
