/** Collects doubts about a rule. The forks of a run share one audit, which changes no answer. */
import { runFact, type RuleDoubt, type RunFact, type WorldView } from '../engine/index.ts';
import { codeOf, isLiteral, type Literal } from './code.ts';
import { isIndex, pathTo, readsOf, Trial, type Read } from './reads.ts';
import type { Fields, RuleArgument, RuleTime, RuleView, UserRule } from './view.ts';
import { misuseIn, ROLES } from './words.ts';

/** Calls of a rule between two samples. It is prime, so that it keeps step with no heartbeat. */
const STRIDE = 127;
/** `JSON.stringify` and libraries of assertions look for these in every object. */
const OF_LIBRARIES = /^(?:toJSON|then|asymmetricMatch|nodeType|href|inspect)$|^[$@_]/;
const MOST_KNOWN = 40;
const LACKS_TIME =
  'it does not get the time, because it also reads other fields from the default of its second ' +
  'parameter; write `(nodes, { nowMs = 0, most = 3 } = {})`, and do not bind or wrap the rule';

interface Suspicion extends Pick<RuleDoubt, 'about' | 'name' | 'detail' | 'isGuess'> {
  /** The path of the object that the rule has read. */
  readonly path: string;
  /** The field or value that the rule expects. */
  readonly word: string;
  /** The real fields or values. */
  readonly known: Set<string>;
  /** Set if it is about a node's own field, which is cheap to check at every call. */
  readonly isRefutedBy?: ((node: Fields) => boolean) | undefined;
}

/** What one sample knows besides a read. */
interface Sample {
  /** The protocol's name, or empty for a class or a program. */
  readonly builtIn: string;
  readonly nodeIds: readonly string[];
  /** Absent if an experiment could spoil the rule's variables. */
  readonly trial: Trial | undefined;
}

export class Audit {
  readsTime = false;
  /** The rule reads the time from a default that Schism cannot replace. */
  lacksTime = false;
  private readonly rule: UserRule;
  /** By name and detail. */
  private readonly suspicions = new Map<string, Suspicion>();
  /** The keys of the fields and values that exist. They refute the doubts of other runs too. */
  private readonly found = new Set<string>();
  private readonly situations = new Set<number>();
  private calls = 0;

  constructor(rule: UserRule) {
    this.rule = rule;
  }

  /** Notes a call. Returns whether to sample it: now and then, and in each new situation. */
  isDue(argument: RuleArgument, isTrue: boolean): boolean {
    if (this.suspicions.size > 0) this.refute(argument);
    const before = this.situations.size;
    this.situations.add(2 * situationOf(argument) + Number(isTrue));
    return ++this.calls % STRIDE === 0 || this.situations.size > before;
  }

  sample({ protocol, nodeIds }: WorldView, argument: RuleArgument, time: RuleTime): void {
    const { call, code, memory } = this.rule;
    const builtIn = protocol.isClass === true ? '' : protocol.name;
    const tried = code.changes.length === 0 ? call : memory.spare;
    const trial = tried && new Trial(tried, argument, time);
    for (const read of readsOf(call, argument, time)) {
      const { path, name, value } = read;
      const [detail, isConfirmed] = misuseIn(read, builtIn, code, trial) ?? [];
      if (detail !== undefined) {
        const isOfOwner = value === undefined || typeof value === 'function';
        const used = isOfOwner ? path : pathTo(path, String(name));
        const known = detail === 'object-as-number' ? fieldsOf(read.owner) : [];
        const doubt = { about: 'use', name: used, detail, path, word: '' } as const;
        this.suspect(doubt, known, () => isConfirmed);
      } else if (typeof name === 'string') {
        this.checkField(read, name);
        if (isLiteral(value)) this.checkValue(read, name, value, { builtIn, nodeIds, trial });
      }
    }
    this.refute(argument);
  }

  facts(world: WorldView, view: RuleView): RunFact[] {
    const { id: rule, memory, module } = this.rule;
    const doubts = [...this.suspicions.values()].flatMap((one): RunFact[] => {
      const { about, name, detail, path, word, isGuess } = one;
      if (this.isOfOtherProgram(one)) return [];
      const isInCode = word !== '' && view.isInCode?.(world, path, word) === true;
      // Inner fields and values that appear only on error are common.
      if (isInCode && (about !== 'field' || one.isRefutedBy === undefined)) return [];
      const known = [...one.known].slice(0, MOST_KNOWN).join('\n');
      const doubt = { rule, about, name, detail, known, isInCode, ...(isGuess && { isGuess }) };
      return [runFact('rule-doubt', doubt)];
    });
    return [
      ...doubts,
      ...[...this.found].map((key) => runFact('rule-found', key)),
      ...memory.facts(rule),
      ...(this.lacksTime ? [runFact('rule-hint', { rule, hint: LACKS_TIME })] : []),
      ...(module?.unchecked ?? []),
    ];
  }

  /** A rule that goes through all programs, without naming this one, may find a field elsewhere. */
  private isOfOtherProgram({ about, path, word }: Suspicion): boolean {
    const program = /^([^.]+)\[\]$/.exec(path)?.[1];
    if (about !== 'field' || program === undefined) return false;
    if (codeOf(this.rule.call, new Map()).words.has(program)) return false;
    return [...this.found].some((name) => name.replace(/^[^.]+\./, '') === word);
  }

  private checkField({ owner, path, depth }: Read, word: string): void {
    const name = pathTo(path, word);
    if (word in owner) {
      if (depth <= 2 || !isKey(owner, word)) this.confirm(name);
      return;
    }
    if (OF_LIBRARIES.test(word) || (depth !== 2 && isKey(owner, word))) return;
    const { words, hasLookup } = this.rule.code;
    // Node's deep comparison asks every object for its `size`.
    if (word === 'size' && !words.has(word)) return;
    // It may be an absent key of a table, and no misspelt field.
    const mayBeKey = depth > 2 && classOf(owner) === null && !words.has(word);
    if ((mayBeKey && hasLookup) || this.found.has(name)) return;
    const isRefutedBy = depth === 2 ? (node: Fields) => word in node : undefined;
    const doubt = { about: 'field', name, detail: '', path, word, isRefutedBy } as const;
    this.suspect(doubt, fieldsOf(owner), () => !mayBeKey);
  }

  /**
   * A value that never occurs may be just what the rule forbids. So it is suspect only if:
   * 1. its type is not that of the field,
   * 2. it differs from a real value only in case,
   * 3. it is a role, unless the user's node has one of Raft's roles and the rule names another, or
   * 4. it is the `id` of no node.
   */
  private checkValue(read: Read, field: string, value: Literal, sample: Sample): void {
    const { path, depth } = read;
    const { builtIn, nodeIds, trial } = sample;
    const { chains, comparisons } = this.rule.code;
    for (const { field: chained, member } of chains) {
      if (chained !== field || member in Object(value)) continue;
      const name = pathTo(pathTo(path, field), member);
      const doubt = { about: 'field', name, detail: '', path, word: '' } as const;
      this.suspect(doubt, [`a ${typeof value}`], () => trial?.readsMember(read, member));
    }
    for (const { field: compared, literal } of comparisons) {
      if (compared !== field || literal === undefined) continue;
      const name = pathTo(path, field);
      const word = String(literal);
      const detail = JSON.stringify(literal);
      const isRole = field === 'role' && depth === 2;
      const known = (isRole && ROLES.get(builtIn)) || [];
      const isUsual = !ROLES.has(builtIn) && isRaftRole(literal) && isRaftRole(value);
      const isOddRole = isRole && !isUsual;
      const isSameType = typeof literal === typeof value;
      const isOfNode = field === 'id' && depth === 2 && nodeIds.includes(String(value));
      const isCompared = (): boolean | undefined => trial?.compares(read, literal);
      if (value === literal || known.includes(word) || (isSameType && typeof value !== 'string')) {
        this.confirm(name + detail);
      } else if (!isSameType || isOddRole || word.toLowerCase() === String(value).toLowerCase()) {
        const isRefutedBy = depth === 2 ? (node: Fields) => node[field] === literal : undefined;
        const values = [...known, value].map((one) => JSON.stringify(one));
        this.suspect({ about: 'value', name, detail, path, word, isRefutedBy }, values, isCompared);
      } else if (isOfNode && word !== '' && !nodeIds.includes(word)) {
        this.suspect({ about: 'node', name, detail, path, word: '' }, nodeIds, isCompared);
      }
    }
  }

  /** The doubt is a guess until `isConfirmed` has been true once. */
  private suspect(
    doubt: Omit<Suspicion, 'known'>,
    known: readonly string[],
    isConfirmed: () => boolean | undefined,
  ): void {
    const key = doubt.name + doubt.detail;
    if (this.found.has(key)) return;
    const suspicion = this.suspicions.get(key) ?? { ...doubt, known: new Set(), isGuess: true };
    for (const one of known) suspicion.known.add(one);
    if (suspicion.isGuess && isConfirmed()) delete suspicion.isGuess;
    this.suspicions.set(key, suspicion);
  }

  private confirm(key: string): void {
    this.found.add(key);
    this.suspicions.delete(key);
  }

  private refute(argument: RuleArgument): void {
    for (const [key, { path, isRefutedBy }] of this.suspicions) {
      if (isRefutedBy === undefined) continue;
      const nodes = isList(argument) ? argument : argument[path.slice(0, -'[]'.length)];
      if (nodes?.some(isRefutedBy)) this.confirm(key);
    }
  }
}

const isList = (argument: RuleArgument): argument is readonly Fields[] => Array.isArray(argument);

const isRaftRole = (value: Literal): boolean => ROLES.get('raft')?.includes(String(value)) === true;

/** A number for how many nodes have each role. Many rules look further only at certain roles. */
function situationOf(argument: RuleArgument): number {
  let sum = 0;
  for (const { role } of isList(argument) ? argument : Object.values(argument).flat()) {
    if (typeof role === 'string' && role !== '') sum += role.length * role.charCodeAt(0);
  }
  return sum;
}

/** Whether this is an index of a list or a key of a table, such as `n2`, which may be absent. */
function isKey(owner: object, name: string): boolean {
  if (Array.isArray(owner) || ArrayBuffer.isView(owner)) return isIndex(name);
  return classOf(owner) === null && (isIndex(name) || /[^a-zA-Z_]/.test(name));
}

/** The prototype, unless it is that of a plain object in any realm. */
function classOf(owner: object): object | null {
  const prototype = Object.getPrototypeOf(owner) as object | null;
  return prototype === null || Object.getPrototypeOf(prototype) === null ? null : prototype;
}

function fieldsOf(owner: object): string[] {
  if (Array.isArray(owner)) return ['an array'];
  if ('termAt' in owner) {
    return ['firstIndex', 'lastIndex', 'lastTerm', 'termAt', 'at'].filter((name) => name in owner);
  }
  const inherited = Object.getOwnPropertyNames(classOf(owner) ?? {});
  return [...inherited.filter((name) => name !== 'constructor'), ...Object.keys(owner)];
}
