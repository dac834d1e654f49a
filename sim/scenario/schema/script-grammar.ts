/** Parses the steps of a schedule. */
import { faultKinds, verbKinds, type Condition, type Fault } from '../../faults/index.ts';
import { conditionHelp, parseCondition } from './condition.ts';
import { durationAdvice, parseDuration } from '../../support/values/index.ts';
import {
  actorProblem,
  linkEndProblem,
  nodeProblem,
  plainNodeProblem,
  type Names,
} from './nodes.ts';
import { hint } from '../suggest.ts';

/** One step of a script. `event` is a name as `findPending` understands it. */
export type ScriptStep =
  | { readonly type: 'perform' | 'hold' | 'drop' | 'duplicate'; readonly event: string }
  /** With `isSkipped`, the time passes without any event. */
  | { readonly type: 'run'; readonly forUs: number; readonly isSkipped?: true }
  | { readonly type: 'run-until'; readonly condition: Condition }
  | { readonly type: 'fault'; readonly fault: Fault };

const EVENT_VERBS = ['deliver', 'fire', 'hold', 'drop', 'duplicate'] as const;
export const VERBS: readonly string[] = [
  ...EVENT_VERBS,
  ...verbKinds,
  'partition',
  'heal',
  'request',
  'run',
  'skip',
  'expire',
  'cut-broadcast',
];
const HEALS = ['all', 'partitions', 'messages', 'nodes', 'clocks', 'disks', 'byzantine'] as const;

/** Fields of a command, in the order in which a script writes their values. */
const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  get: ['key'],
  put: ['key', 'value'],
  append: ['key', 'value'],
  cas: ['key', 'from', 'to'],
  delete: ['key'],
  add: ['key', 'by'],
};

/** Returns the parsed step, or an error message. */
export function parseStep(text: string, names: Names): ScriptStep | string {
  const [verb, ...rest] = text.trim().split(/\s+/) as [string, ...string[]];
  if (isOneOf(EVENT_VERBS, verb)) return parseEvent(verb, rest, names);
  if (isOneOf(verbKinds, verb)) return parseNodeFault(verb, rest, names);
  switch (verb) {
    case 'partition':
      return parsePartition(rest, names);
    case 'heal':
      return parseHeal(rest);
    case 'request':
      return parseRequest(rest, names);
    case 'expire':
      return parseExpire(rest, names);
    case 'cut-broadcast':
      return parseCutBroadcast(rest, names);
    case 'run':
      return parseRun(rest, names);
    case 'skip':
      return parseTime(verb, rest);
  }
  // An event's name alone: `n2<-n1 AppendEntries#1a2b3c4d`, `n1 election`, `fault heal`.
  if (verb === 'fault' || verb.includes('<-') || /^[nc]\d+$/.test(verb)) {
    return parseEvent(verb === 'fault' ? 'fault' : 'perform', [verb, ...rest], names);
  }
  return `unknown step "${verb}"${hint(verb, VERBS, 'steps begin with')}`;
}

function parseEvent(
  verb: (typeof EVENT_VERBS)[number] | 'perform' | 'fault',
  words: readonly string[],
  names: Names,
): ScriptStep | string {
  const [who, what] = words;
  const type = verb === 'hold' || verb === 'drop' || verb === 'duplicate' ? verb : 'perform';
  const event = words.join(' ');
  if (what === undefined && who?.includes('<-') === true && verb !== 'fire') {
    const step = verb === 'perform' ? who : `${verb} ${who}`;
    return `expected the type of the message after "${who}", as in "${step} ${exampleType(who)}"`;
  }
  if (who === undefined || what === undefined) {
    const example = verb === 'fire' ? 'fire n1 election' : `${verb} n2<-n1 AppendEntries`;
    const shown = verb === 'perform' || verb === 'fault' ? 'n1 election' : example;
    return `expected an event, as in "${shown}"`;
  }
  if (verb === 'fault') return { type, event };
  const actors = who.split('<-');
  const isMessage = actors.length === 2 || (verb === 'deliver' && what === 'disk');
  if (verb !== 'fire' && verb !== 'perform' && !isMessage) {
    return `expected receiver<-sender and a message, as in "${verb} n2<-n1 AppendEntries"`;
  }
  if (verb === 'fire' && actors.length !== 1) {
    return 'expected a node and a timer, as in "fire n1 election"; for a message, use deliver';
  }
  if (actors.length > 2) return 'expected one receiver and one sender, as in n2<-n1';
  // A scripted request comes from no actor.
  for (const actor of actors[1] === 'script' ? actors.slice(0, 1) : actors) {
    const problem = actorProblem(actor, names);
    if (problem !== null) return problem;
  }
  return { type, event };
}

/** A type of message that suits this link: a reply, a request, or one between nodes. */
function exampleType(link: string): string {
  if (link.startsWith('c')) return 'ok';
  return link.includes('<-c') ? 'put' : 'AppendEntries';
}

function parseNodeFault(
  kind: (typeof verbKinds)[number],
  words: readonly string[],
  names: Names,
): ScriptStep | string {
  if (words.length === 0) return `expected a node after "${kind}"`;
  const isCut = faultKinds[kind].form.names === 'links';
  const problem = firstProblem(words, names, isCut ? linkEndProblem : nodeProblem);
  return problem ?? { type: 'fault', fault: { kind, nodes: words } as Fault };
}

/** `partition n1 n2 | n3 n4 n5` */
function parsePartition(words: readonly string[], names: Names): ScriptStep | string {
  const sides = words
    .join(' ')
    .split('|')
    .map((side) => side.split(/[\s,]+/).filter((name) => name !== ''));
  if (sides.length < 2 || sides.some((side) => side.length === 0)) {
    return 'expected sides with | between them, as in "partition n1 n2 | n3 n4 n5"';
  }
  const problem = firstProblem(sides.flat(), names, linkEndProblem);
  return problem ?? { type: 'fault', fault: { kind: 'partition', sides } };
}

function parseExpire([node, timer, ...more]: readonly string[], names: Names): ScriptStep | string {
  if (node === undefined || timer === undefined || more.length > 0) {
    return 'expected a node and a timer, as in "expire n1 election"';
  }
  const fault = { kind: 'expire', node, timer } as Fault;
  return plainNodeProblem(node, names) ?? { type: 'fault', fault };
}

function parseCutBroadcast(words: readonly string[], names: Names): ScriptStep | string {
  const [node, sent = ''] = words;
  if (node === undefined || !/^[1-9]\d{0,5}$/.test(sent) || words.length > 2) {
    return 'expected a node and how many messages it still sends, as in "cut-broadcast n1 1"';
  }
  const fault = { kind: 'cut-broadcast', node, sent: Number(sent) } as Fault;
  return plainNodeProblem(node, names) ?? { type: 'fault', fault };
}

function parseHeal(words: readonly string[]): ScriptStep | string {
  const [what = 'all', ...more] = words;
  if (words.join(' ') === 'all keep-offsets') {
    return { type: 'fault', fault: { kind: 'heal', what: 'all', keepsOffsets: true } };
  }
  if (more.length > 0 || !(isOneOf(HEALS, what) || what === 'liars')) {
    return `expected what to heal (${HEALS.join(', ')}), found "${words.join(' ')}"`;
  }
  return { type: 'fault', fault: { kind: 'heal', what: what === 'byzantine' ? 'liars' : what } };
}

/** `request n1 put x 1`, or with named fields: `request n1 put key=x value=1`. */
function parseRequest(words: readonly string[], names: Names): ScriptStep | string {
  const [node, type, ...args] = words;
  if (node === undefined || type === undefined) {
    return 'expected a node and a command, as in "request n1 put x 1"';
  }
  const problem = nodeProblem(node, names);
  if (problem !== null) return problem;
  const fields = Object.hasOwn(COMMANDS, type) ? COMMANDS[type] : undefined;
  const command: { type: string; [field: string]: string | number } = { type };
  for (const [i, arg] of args.entries()) {
    const [, name, value] = /^([a-z]\w*)=(.*)$/i.exec(arg) ?? [null, fields?.[i], arg];
    if (name === undefined) {
      const known =
        fields === undefined ? 'name its fields: key=x' : `${type} has ${fields.join(', ')}`;
      return `too many words after "${type}"; ${known}`;
    }
    command[name] = numberOr(value);
  }
  const missing = fields?.find((field) => command[field] === undefined);
  if (missing !== undefined)
    return `"${type}" needs ${fields?.join(' and ')}: ${missing} is missing`;
  return { type: 'fault', fault: { kind: 'request', node, command } };
}

function parseRun(words: readonly string[], names: Names): ScriptStep | string {
  const [first, ...more] = words;
  if (first === 'until') {
    const parsed = more.length === 0 ? conditionHelp : parseCondition(more.join(' '));
    if (typeof parsed === 'string') return parsed;
    const among = 'among' in parsed ? (parsed.among ?? []) : [];
    return firstProblem(among, names) ?? { type: 'run-until', condition: parsed };
  }
  return parseTime('run', words);
}

function parseTime(verb: 'run' | 'skip', words: readonly string[]): ScriptStep | string {
  const forUs = parseDuration(words.join(' '));
  if (forUs === null) return `after "${verb}": ${durationAdvice(words.join(' '))}`;
  if (forUs <= 0) return `expected a duration greater than zero after "${verb}"`;
  return { type: 'run', forUs, ...(verb === 'skip' && { isSkipped: true }) };
}

function firstProblem(
  nodes: readonly string[],
  names: Names,
  problemOf = nodeProblem,
): string | null {
  for (const node of nodes) {
    const problem = problemOf(node, names);
    if (problem !== null) return problem;
  }
  return null;
}

/** Parses digits as a number, because a state machine distinguishes 1 from "1". */
function numberOr(text: string): string | number {
  return /^-?\d{1,15}$/.test(text) ? Number(text) : text;
}

function isOneOf<T extends string>(words: readonly T[], word: string): word is T {
  return (words as readonly string[]).includes(word);
}
