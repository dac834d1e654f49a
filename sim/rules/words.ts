/** Where the fields of a node differ from what stories suggest. */
import type { RuleMisuse } from '../engine/index.ts';
import type { RuleCode } from './code.ts';
import { isIndex, type Read, type Trial } from './reads.ts';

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

/** The second part says whether the run has confirmed it. A right rule may do the others too. */
export function misuseIn(
  read: Read,
  protocol: string,
  { comparisons, words }: RuleCode,
  trial: Trial | undefined,
): [RuleMisuse, boolean] | null {
  const { owner, name, value } = read;
  // A rule may print a log as JSON.
  if ('termAt' in owner && isUseOfArray(read)) return ['log-as-array', name !== 'toJSON'];
  if (name === Symbol.toPrimitive && value === undefined && isWithoutText(owner)) {
    return ['object-as-number', true];
  }
  const literals = comparisons.filter(({ field }) => field === name).map(({ literal }) => literal);
  if (value === null && literals.includes(undefined) && !words.has('null')) {
    return trial?.distinguishes(read, null, undefined) ? ['null-as-undefined', true] : null;
  }
  if (protocol !== 'multi-paxos' || (name !== 'ballot' && name !== 'promised')) return null;
  if (!('seen' in owner)) return null;
  // `promised >= 1` may ask for any promise.
  const round = literals.map(Number).find((one) => one > 1 && one < BALLOT_ROUND);
  return round === undefined ? null : ['ballot-as-round', trial?.compares(read, round) === true];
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
