/** Finds the request behind each statement, command or call that a service sends. */
import { ms } from '../../faults/index.ts';
import type { Connection } from './connection.ts';
import type { Exchange } from './exchange.ts';
import type { Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

interface Services {
  readonly isUserCode: (node: number) => boolean;
  /** The event with which the work that made this call began, if a replay can tell. */
  readonly taskOf: (call: Exchange) => number | undefined;
  readonly name: (node: number) => string;
}

/** Sets `request` in their lines, and names it where the node served several at that time. */
export function linkRequests(connections: Iterable<Connection>, services: Services): void {
  const { isUserCode, taskOf, name } = services;
  const asked = [...connections].flatMap(({ exchanges }) =>
    exchanges.filter(({ isRequest }) => isRequest),
  );
  const isServed = ({ to, decoded }: Exchange) => isUserCode(to) && decoded.isRoutine !== true;
  const served = groupBy(asked.filter(isServed), ({ to }) => [to]);
  const calls = asked.filter(({ from }) => served.has(from));
  for (const { to, line, decoded } of asked) {
    const access = isUserCode(to) || decoded.isRoutine === true ? undefined : decoded.access?.();
    if (access !== undefined && access.places.length > 0) line.touch = access;
  }
  // Peers that only call each other, as the servers of a Raft do, are no service.
  if (calls.every(({ to }) => isUserCode(to))) return;
  const arrivals = groupBy([...served.values()].flat(), ({ events }) => events.arrived);
  const answers = groupBy(calls, ({ events }) => [events.answered]);
  const owners = new Map<Exchange, Exchange>();
  const ofTasks = new Map<number, Exchange | undefined>();
  const busy = new Set<Exchange>();
  const ownerOf = (task: number, node: number): Exchange | undefined => {
    const candidates = new Set([
      ...(arrivals.get(task) ?? []),
      ...(answers.get(task) ?? []).map((earlier) => owners.get(earlier)),
    ]);
    if (candidates.size > 0) return candidates.size === 1 ? [...candidates][0] : undefined;
    // A program may read a request in a later tick than the one in which it arrived.
    const fresh = served.get(node)?.filter((one) => !busy.has(one) && isOpenIn(one, task, task));
    return fresh?.length === 1 ? fresh[0] : undefined;
  };
  for (const call of calls.sort((a, b) => a.events.sent - b.events.sent)) {
    const task = taskOf(call) ?? call.events.sent;
    if (!ofTasks.has(task)) ofTasks.set(task, ownerOf(task, call.from));
    const owner = ofTasks.get(task);
    if (owner?.to !== call.from) continue;
    owners.set(call, owner);
    busy.add(owner);
    call.line.request = owner.line;
    owner.line.isSingle = true;
  }
  for (const [owner, own] of groupBy([...owners.keys()], (call) => [
    owners.get(call) as Exchange,
  ])) {
    const [from, to] = [own[0]?.events.sent ?? 0, own.at(-1)?.events.sent ?? 0];
    remarkBesideTransactions(own.map(({ line }) => line));
    const { replied = Infinity } = owner.events;
    const late = own.find(
      ({ events, line }) => events.sent >= replied && line.text !== '' && line.touch?.isWrite,
    );
    if (late !== undefined) late.line.remark = 'its request is already answered';
    const others =
      served.get(owner.to)?.filter((one) => one !== owner && isOpenIn(one, from, to)) ?? [];
    if (others.length === 0 && isOpenIn(owner, to, to)) continue;
    const isPlain = isOpenIn(owner, to, to) && others.every((one) => one.from !== owner.from);
    const which = isPlain
      ? ''
      : `'s ${/^\S+ [^\s?]*/.exec(owner.decoded.text())?.[0] ?? 'request'}`;
    for (const { line } of own)
      if (line.text !== '') line.text += ` (for ${name(owner.from)}${which})`;
  }
}

/** Statements that a request sends on another connection while its transaction is open. */
function remarkBesideTransactions(calls: readonly Line[]): void {
  for (const { transaction = [], order, at, nodes } of calls.filter(beginsTransaction)) {
    const end = transaction.at(-1)?.order ?? 0;
    for (const line of calls) {
      const isDuring = line.order > order && line.order < end;
      const isOther = line.transaction !== transaction && line.nodes[1] === nodes[1];
      if (isDuring && isOther && line.touch !== undefined)
        line.remark ??= `outside the transaction begun at ${ms(at)}`;
    }
  }
}

const beginsTransaction = ({ quotes: [sql = ''] }: Line) => /^(?:begin|start)\b/i.test(sql);

/** Whether it had arrived and had no reply yet, in some event of this range. */
const isOpenIn = (
  { events: { arrived, replied = Infinity } }: Exchange,
  from: number,
  to: number,
) => (arrived[0] ?? Infinity) <= to && replied >= from;
