/** Tells a step of a run in sentences: what happens, and what the node does about it. */
import type { FaultAction } from '../../../engine/index.ts';
import { faultText, list, withForgedFields } from '../../../faults/index.ts';
import { nameOf, notesIn } from '../../../trace/index.ts';
import { afterType, carriedBy, isElectionTimer, nodesOf, type SceneNode } from './scene.ts';
import type { States } from './states.ts';
import type { Store } from './store.ts';
import { forgeryOf } from './trace-scene.ts';

export interface Run {
  readonly store: Store;
  readonly states: States;
}

export const nodesAt = ({ store, states }: Run, step: number): readonly SceneNode[] =>
  nodesOf(store.panel, store.header.nodes, states.at(step)).nodes;

export function sentencesAt(run: Run, step: number): string {
  const effect = effectAt(run, step);
  const cause = causeAt(run.store, step).replace(/^[a-z](?!\d)/, (first) => first.toUpperCase());
  return `${cause}.${effect === '' ? '' : ` ${effect}.`}`;
}

function causeAt(store: Store, step: number): string {
  const {
    kind,
    actor,
    from = -1,
    stem,
    payload,
    words = '',
    fault,
    logs = [],
    lost,
    cause,
  } = store.event(step);
  const [name, type = ''] = [nameOf(store.header, actor), stem.split(' ')[1]];
  if (fault?.kind === 'request')
    return `a client sends ${carriedBy(fault, '')} to ${String(fault['node'])}`;
  if (fault !== undefined) {
    const done = withForgedFields(
      fault as FaultAction,
      logs.map(({ event }) => event),
    );
    return faultText(done, store.header.nodes.length) ?? 'nothing changes';
  }
  if (kind === 'invoke') return `${name} begins a request`;
  if (kind === 'disk' && type !== 'disk') return `the ${type} of ${name} ends`;
  if (kind === 'disk') return `a write of ${name} reaches its disk`;
  if (kind === 'timer' || kind === 'client-timer') {
    return isElectionTimer({ name: type })
      ? `${name} times out`
      : `the ${type} timer of ${name} fires`;
  }
  const carried =
    kind === 'response' ? words.split(' ').slice(1).join(' ') : carriedBy(payload, words);
  const notes = [
    { '✓': 'yes', '✗': 'no' }[carried] ?? afterType(type, carried),
    forgeryOf(store, cause),
  ].filter(Boolean);
  const sender = from < 0 ? 'a client' : nameOf(store.header, from);
  const what = `${type}${notes.length > 0 ? ` (${notes.join('; ')})` : ''} from ${sender}`;
  return `${name} ${lost === true ? 'misses' : 'receives'} ${what}`;
}

/** Notes, then any change on the stage: `n2 votes for n1 and sends RequestVoteReply to n1`. */
export function effectAt(run: Run, step: number): string {
  const { store } = run;
  const before = nodesAt(run, step - 1);
  const { sends = [], kind } = store.event(step);
  const notes = notesIn(store.event(step)).map(
    ({ node, text }) => `${nameOf(store.header, node)} ${text}`,
  );
  const changes = nodesAt(run, step).flatMap((node, i) => {
    const old = before[i] as SceneNode;
    if (node.status === 'down') return [];
    if (old.status === 'down') return [`${node.name} ${recovered(node)}`];
    const own = kind === 'fault' ? [] : sends.filter(({ from, to }) => from === i && to >= 0);
    const sent = [...new Set(own.map(({ type }) => type))].map((type) => {
      const to = own.filter((one) => one.type === type).map((one) => nameOf(store.header, one.to));
      return `sends ${type} to ${list([...new Set(to)])}`;
    });
    const all = [...ofRole(old, node), ...ofEntries(old, node, store), ...sent];
    return all.length === 0 ? [] : [`${node.name} ${joined(all)}`];
  });
  return [...notes, ...changes].join('. ');
}

const joined = (parts: readonly string[]): string =>
  parts.length < 2 ? parts.join('') : `${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}`;

function recovered({ epochText, votedFor, cells }: SceneNode): string {
  const entries = [...cells.values()].map(({ text }) => text);
  const vote = votedFor === null ? [] : [`its vote for ${votedFor}`];
  const kept = [...vote, ...entries];
  // A bare number would not say what it is.
  const epoch = epochText.replace(/^\d/, 'ballot $&');
  return `comes back${epoch && ` in ${epoch}`} with ${joined(kept) || 'nothing stored'}`;
}

function ofRole(
  old: SceneNode,
  { name, role, epoch, epochText, votedFor, support }: SceneNode,
): string[] {
  const parts: string[] = [];
  if (role !== old.role) parts.push(`is now ${role}${epochText && ` (${epochText})`}`);
  else if (epoch !== old.epoch) parts.push(`moves to ${epochText}`);
  if (votedFor !== null && (votedFor !== old.votedFor || epoch !== old.epoch)) {
    parts.push(`votes for ${votedFor === name ? 'itself' : votedFor}`);
  } else if (votedFor !== old.votedFor && epoch === old.epoch) parts.push('forgets its vote');
  if (support !== null && support.from.length > (old.support?.from.length ?? 1)) {
    parts.push(`counts ${support.from.length} ${support.word}`);
  }
  return parts;
}

function ofEntries(old: SceneNode, node: SceneNode, { panel, header }: Store): string[] {
  const parts: string[] = [];
  const decided = header.protocol === 'multi-paxos' ? 'chosen' : 'committed';
  for (const at of new Set([...old.cells.keys(), ...node.cells.keys()])) {
    const [was, is] = [old.cells.get(at), node.cells.get(at)];
    if (typeof at === 'string') {
      if (is !== undefined && is.text !== was?.text) parts.push(`notes "${is.text}" for ${at}`);
      continue;
    }
    const place = `at ${panel.columns} ${at}`;
    const votes = is?.counts?.slice(1).join(' ') ?? '';
    if (is === undefined) parts.push(`discards ${was?.text}`);
    else if (is.content !== '' && (is.content !== was?.content || is.epoch !== was.epoch)) {
      parts.push(
        was?.content && was.content !== is.content
          ? `replaces ${was.text} by ${is.text} ${place}`
          : `stores ${is.text} ${place}`,
      );
    } else if (votes !== '' && votes !== was?.counts?.slice(1).join(' '))
      parts.push(`counts "${votes}"`);
    if (is?.stage === 'decided' && was?.stage !== 'decided')
      parts.push(`marks ${is.text} as ${decided}`);
  }
  const { applied } = node;
  if (applied !== null && applied.upTo > (old.applied?.upTo ?? 0)) {
    parts.push(`has ${applied.word} up to ${panel.columns} ${applied.upTo}`);
  }
  return parts;
}
