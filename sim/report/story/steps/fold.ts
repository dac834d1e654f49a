/**
 * Folds steps into lines. Each step stays in exactly one line, and it never passes a step that
 * depends on it, so the lines keep the order that each node saw.
 */
import { EventKind } from '../../../engine/index.ts';
import { foldElections } from './election.ts';
import { canJoin, dependsOn, joined } from './order.ts';
import { effectsOf, isUnusual, type Group, type Step } from './step.ts';
import { changesText } from './text.ts';

/** Which earlier line, if any, joins the line at `place`. */
type Rule = (groups: readonly Group[], place: number) => number;

/** `named`: the events of the violation and its facts, which end their lines. */
export function fold(steps: readonly Step[], named: ReadonlySet<number>): Group[] {
  const isNamed = ({ steps: own }: Group): boolean => own.some(({ event }) => named.has(event));
  const apply = (before: readonly Group[], rule: Rule): Group[] => {
    const groups: Group[] = [];
    for (const group of before) {
      const place = groups.push(group) - 1;
      const earlier = rule(groups, place);
      if (earlier < 0 || isNamed(groups[earlier] as Group)) continue;
      groups[place] = joined([groups[earlier] as Group, group], group.main);
      groups.splice(earlier, 1);
    }
    return groups;
  };
  const inputs = apply(withoutIdleLines(steps, named), ownCause);
  return [restart, equalVote, broadcast].reduce(apply, foldElections(inputs, isNamed));
}

/** A write joins the step that began it, and a fault that changed nothing joins any line. */
function withoutIdleLines(steps: readonly Step[], named: ReadonlySet<number>): Group[] {
  const groups: Group[] = [];
  const leading: Step[] = [];
  for (const step of steps) {
    const group = { steps: [step], main: step };
    const isIdle = step.kind === EventKind.fault && step.content === '';
    if (isIdle && groups.length === 0) {
      leading.push(step);
      continue;
    }
    const mayJoin = step.kind === EventKind.disk && !named.has(step.event);
    const place = isIdle ? groups.length - 1 : mayJoin ? writerOf(groups, group) : -1;
    const earlier = groups[place];
    if (earlier === undefined) groups.push({ steps: [...leading.splice(0), step], main: step });
    else groups[place] = joined([earlier, group], earlier.main);
  }
  return groups;
}

/** The line that began a write, unless something has come of it before the write completed. */
function writerOf(groups: readonly Group[], write: Group): number {
  const place = groups.findLastIndex((group) => dependsOn(write, group));
  const writer = groups[place];
  if (!writer?.steps.some(({ event }) => event === write.main.cause)) return -1;
  return canJoin(groups, place, groups.length) ? place : -1;
}

/** A request that arrives tells its own sending, and so does a lie. */
const ownCause: Rule = (groups, place) => {
  const { kind, cause, notes } = (groups[place] as Group).main;
  const earlier = groups.findLastIndex(({ main }) => main.event === cause);
  const sender = groups[earlier];
  if (sender === undefined || effectsOf(sender).length > 0) return -1;
  const { fault } = sender.main;
  if (fault?.kind === 'lie') {
    const isUsedSince = groups.slice(earlier + 1, place).some(({ main }) => main.cause === cause);
    return 'told' in fault && notes.length > 0 && !isUsedSince ? earlier : -1;
  }
  if (kind !== EventKind.request) return -1;
  if (fault?.kind === 'request') return earlier;
  // An operation that began before another ended must not seem to follow it.
  const isOverlap = groups
    .slice(earlier, place)
    .some(({ main }) => main.kind === EventKind.response);
  const isInvoke = sender.main.kind === EventKind.invoke;
  return isInvoke && !isOverlap && canJoin(groups, earlier, place) ? earlier : -1;
};

const restart: Rule = (groups, place) => {
  const { fault, actors, at } = (groups[place] as Group).main;
  const before = groups[place - 1]?.main;
  const isSame = before?.actors.join() === actors.join() && before.at === at;
  const isStop = ['crash', 'cut-broadcast', 'kill'].includes(before?.fault?.kind ?? '');
  return fault?.kind === 'restart' && isStop && isSame ? place - 1 : -1;
};

/** A message that changes nothing joins the same one from the next sender. */
const equalVote: Rule = (groups, place) => {
  const group = groups[place] as Group;
  const earlier = groups.findLastIndex(
    ({ steps }, i) => i < place && steps.some(({ actors }) => actors[0] === group.main.actors[0]),
  );
  const vote = groups[earlier];
  if (vote === undefined || !isSameMessage(vote, group) || effectsOf(vote).length > 0) return -1;
  const isNewSender = vote.steps.every(({ sender }) => sender !== group.main.sender);
  return isNewSender && canJoin(groups, earlier, place) ? earlier : -1;
};

/** One line for a message that does the same to several nodes in a row. */
const broadcast: Rule = (groups, place) => {
  const group = groups[place] as Group;
  const last = groups[place - 1];
  if (last === undefined || !isSameMessage(last, group) || dependsOn(group, last)) return -1;
  const sendersOf = ({ steps }: Group): string =>
    [...new Set(steps.flatMap(({ sender }) => sender ?? []))].join();
  const changesOf = (one: Group): string => changesText(one, one.main.actors[0] ?? '');
  const isAlike = sendersOf(last) === sendersOf(group) && changesOf(last) === changesOf(group);
  return isAlike ? place - 1 : -1;
};

function isSameMessage(a: Group, b: Group): boolean {
  const isPlain = (group: Group): boolean =>
    group.main.kind === EventKind.message && group.voters === undefined && !isUnusual(group);
  return (
    isPlain(a) && isPlain(b) && a.main.type === b.main.type && a.main.content === b.main.content
  );
}
