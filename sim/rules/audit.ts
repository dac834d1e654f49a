/** Collects doubts about a rule. The forks of a run share one audit, which changes no answer. */
import { runFact, type RuleDoubt, type RunFact, type WorldView } from '../engine/index.ts';
import type { Literal } from './code.ts';
import { isIndex, pathTo, readsOf, type Read } from './reads.ts';
import type { Fields, RuleArgument, RuleTime, RuleView, UserRule } from './view.ts';
import { misuseIn, ROLES } from './words.ts';

/** Calls of a rule between two samples. It is prime, so that it keeps step with no heartbeat. */
const STRIDE = 127;
/** `JSON.stringify` and libraries of assertions look for these in every object. */
const OF_LIBRARIES = /^(?:toJSON|then|asymmetricMatch|nodeType|href|inspect)$|^[$@_]/;
const MOST_KNOWN = 40;

interface Suspicion extends Pick<RuleDoubt, 'about' | 'name' | 'detail'> {
  /** The path of the object that the rule has read. */
  readonly path: string;
  /** The field or value that the rule expects. */
  readonly word: string;
  /** The real fields or values. */
  readonly known: Set<string>;
  /** Set if it is about a node's own field, which is cheap to check at every call. */
  readonly isRefutedBy?: ((node: Fields) => boolean) | undefined;
}

export class Audit {
  readsTime = false;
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

  sample({ protocol }: WorldView, argument: RuleArgument, time: RuleTime): void {
    const { call, code } = this.rule;
    const builtIn = protocol.hasOpaqueState === true ? '' : protocol.name;
    for (const read of readsOf(call, argument, time)) {
      const { path, name, value } = read;
      const detail = misuseIn(read, builtIn, code);
      if (detail !== null) {
        const isOfOwner = value === undefined || typeof value === 'function';
        const used = isOfOwner ? path : pathTo(path, String(name));
        const known = detail === 'object-as-number' ? fieldsOf(read.owner) : [];
        this.suspect({ about: 'use', name: used, detail, path, word: '' }, known);
      } else if (typeof name === 'string') {
        this.checkField(read, name);
        if (isLiteral(value)) this.checkValue(read, name, value, builtIn);
      }
    }
    this.refute(argument);
  }

  facts(world: WorldView, view: RuleView): RunFact[] {
    const { id: rule, code, module } = this.rule;
    const doubts = [...this.suspicions.values()].flatMap((one): RunFact[] => {
      const { about, name, detail, path, word } = one;
      if (this.isOfOtherProgram(one)) return [];
      const isInCode = word !== '' && view.isInCode?.(world, path, word) === true;
      // Inner fields and values that appear only on error are common.
      if (isInCode && (about !== 'field' || one.isRefutedBy === undefined)) return [];
      const known = [...one.known].slice(0, MOST_KNOWN).join('\n');
      return [runFact('rule-doubt', { rule, about, name, detail, known, isInCode })];
    });
    return [
      ...doubts,
      ...[...this.found].map((key) => runFact('rule-found', key)),
      ...code.variables.map((variable) => runFact('rule-variable', { rule, variable })),
      ...(module?.unchecked ?? []),
    ];
  }

  /** A rule that goes through all programs, without naming this one, may find a field elsewhere. */
  private isOfOtherProgram({ about, path, word }: Suspicion): boolean {
    const program = /^([^.]+)\[\]$/.exec(path)?.[1];
    if (about !== 'field' || program === undefined) return false;
    const words = String(this.rule.call).split(/[^\w-]+/);
    if (words.includes(program)) return false;
    return [...this.found].some((name) => name.replace(/^[^.]+\./, '') === word);
  }

  private checkField({ owner, path, depth }: Read, word: string): void {
    const name = pathTo(path, word);
    if (word in owner) {
      if (depth <= 2 || !isKey(owner, word)) this.confirm(name);
      return;
    }
    if (OF_LIBRARIES.test(word) || (depth !== 2 && isKey(owner, word))) return;
    const isComputed = depth > 2 && classOf(owner) === null && this.rule.code.mayCompute(word);
    if (isComputed || this.found.has(name)) return;
    const isRefutedBy = depth === 2 ? (node: Fields) => word in node : undefined;
    this.suspect({ about: 'field', name, detail: '', path, word, isRefutedBy }, fieldsOf(owner));
  }

  /**
   * A value that never occurs may be just what the rule forbids. So it is suspect only if:
   * 1. its type is not that of the field,
   * 2. it differs from a real value only in case, or
   * 3. it is a role, unless the user's node has one of Raft's roles and the rule names another.
   */
  private checkValue({ path, depth }: Read, field: string, value: Literal, builtIn: string): void {
    const { chains, comparisons } = this.rule.code;
    for (const { field: chained, member } of chains) {
      if (chained !== field || member in Object(value)) continue;
      const name = pathTo(pathTo(path, field), member);
      this.suspect({ about: 'field', name, detail: '', path, word: '' }, [`a ${typeof value}`]);
    }
    for (const { field: compared, literal } of comparisons) {
      if (compared !== field) continue;
      const name = pathTo(path, field);
      const word = String(literal);
      const detail = JSON.stringify(literal);
      const isRole = field === 'role' && depth === 2;
      const known = (isRole && ROLES.get(builtIn)) || [];
      const isUsual = !ROLES.has(builtIn) && isRaftRole(literal) && isRaftRole(value);
      const isOddRole = isRole && !isUsual;
      const isSameType = typeof literal === typeof value;
      if (value === literal || known.includes(word) || (isSameType && typeof value !== 'string')) {
        this.confirm(name + detail);
      } else if (!isSameType || isOddRole || word.toLowerCase() === String(value).toLowerCase()) {
        const isRefutedBy = depth === 2 ? (node: Fields) => node[field] === literal : undefined;
        const values = [...known, value].map((one) => JSON.stringify(one));
        this.suspect({ about: 'value', name, detail, path, word, isRefutedBy }, values);
      }
    }
  }

  private suspect(doubt: Omit<Suspicion, 'known'>, known: readonly string[]): void {
    const key = doubt.name + doubt.detail;
    if (this.found.has(key)) return;
    const suspicion = this.suspicions.get(key) ?? { ...doubt, known: new Set() };
    for (const one of known) suspicion.known.add(one);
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

const isLiteral = (value: unknown): value is Literal =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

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
