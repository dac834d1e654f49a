/** Matches the messages of one connection with the calls that a replay of their sender has seen. */
import type { InputCallers, Origin, Output } from '../cluster/index.ts';
import type { Exchange } from './exchange.ts';
import { groupBy } from '../../report/story/index.ts';

/** One process's end of a connection. */
export interface Endpoint {
  readonly node: number;
  readonly key: string;
  /** In both directions. The first is the opening. */
  readonly exchanges: readonly Exchange[];
  /** What the process did in each of its events. */
  readonly inputs: ReadonlyMap<number | undefined, readonly InputCallers[]>;
}

type Pair = readonly [Exchange, Origin];

const HTTP_REQUEST = /^[A-Z]+ \//;

/** `sockets`: through the events of how many sockets the caller may be known. */
export const isSure = (output: Output, sockets = 0): boolean =>
  output.callers.length > 0 && output.isDoubtful !== true && (output.sockets ?? 0) <= sockets;

function outputsIn(end: Endpoint, event: number, kind: 'connects' | 'writes'): Output[] {
  const outputs = (end.inputs.get(event) ?? []).flatMap((input) => input[kind]);
  return outputs.filter(({ key }) => key === end.key);
}

const settledIn = ({ inputs }: Endpoint, event: number | undefined): InputCallers['settled'] =>
  (inputs.get(event) ?? []).flatMap(({ settled }) => settled);

const sentBy = ({ node, exchanges, inputs }: Endpoint): Exchange[] =>
  exchanges.slice(1).filter(({ from, events }) => from === node && inputs.has(events.sent));

/** The most likely origin of each request. SQL drivers are regular enough to rely on it. */
export function likelyOrigins(end: Endpoint): Map<Exchange, Origin> {
  const found = new Map<Exchange, Origin>();
  // A single call gets the last origin. Several are matched only if there is one origin for each.
  const match = (calls: readonly Exchange[], origins: readonly Origin[]): void => {
    if (calls.length > 1 && calls.length !== origins.length) return;
    calls.forEach((call, i) => {
      const origin = origins.at(i - calls.length);
      const isWorse = origin?.callers.length === 0 && (found.get(call)?.callers.length ?? 0) > 0;
      if (origin !== undefined && !isWorse) found.set(call, origin);
    });
  };
  const calls = sentBy(end).filter((one) => one.isRequest && one.decoded.isRoutine !== true);
  for (const [event, sent] of groupBy(calls, (one) => [one.events.sent])) {
    match(sent, outputsIn(end, event, 'writes'));
  }
  // Prefer the promise that receives the reply, because a statement may have waited in a queue
  // before it was written.
  for (const [event, answered] of groupBy(calls, (one) => [one.events.answered])) {
    const settled = settledIn(end, event).filter(({ isLate }) => !isLate);
    match(answered, settled);
  }
  return found;
}

/** The origins that leave no doubt. */
export function sureOrigins(end: Endpoint): Map<Exchange, Origin> {
  return new Map([...ofOpening(end), ...byReplies(end), ...byWrites(end)]);
}

function ofOpening(end: Endpoint): Pair[] {
  const [opening] = end.exchanges;
  if (opening === undefined) return [];
  const connects = outputsIn(end, opening.events.sent, 'connects');
  return connects.filter((one) => isSure(one)).map((one) => [opening, one]);
}

function byWrites(end: Endpoint): Pair[] {
  const { node, exchanges } = end;
  // A node's replies are among its writes too.
  const byEvent = groupBy(exchanges.slice(1), ({ from, events }) => [
    from === node ? events.sent : (events.replied ?? -Infinity),
  ]);
  return [...byEvent].flatMap(([event, messages]) => {
    const writes = outputsIn(end, event, 'writes');
    if (writes.length === 0) return [];
    const isHttp = HTTP_REQUEST.test(messages[0]?.decoded.text() ?? '');
    // The body of a request may come from other lines than its head.
    const heads = isHttp && messages.length === 1 ? writes.slice(0, 1) : writes;
    const starts = startsOf(messages.length, heads);
    return messages.flatMap((message, i): Pair[] => {
      const write = starts[i];
      if (write === undefined || message.from !== node) return [];
      const isBatch =
        write.isInherited === true &&
        [starts[i - 1], starts[i + 1]].some((other) => other?.call === write.call);
      // An HTTP client opens a connection for the request that it then sends first.
      const sockets = isHttp && message === exchanges[1] ? 1 : 0;
      return !isBatch && isSure(write, sockets) ? [[message, write]] : [];
    });
  });
}

/** The write with which each of `count` messages begins; none if they cannot be told apart. */
function startsOf(count: number, writes: readonly Output[]): readonly (Output | undefined)[] {
  if (writes.length === count) return writes;
  const firsts = writes.filter(({ call, isInherited }, i) => {
    const before = writes[i - 1];
    return before === undefined || before.call !== call || before.isInherited !== isInherited;
  });
  if (firsts.length === 1) return Array.from({ length: count }, () => firsts[0]);
  return firsts.length === count ? firsts : [];
}

/** A request that has waited in a client's queue is known by the promise that its reply settles. */
function byReplies(end: Endpoint): Pair[] {
  const requests = sentBy(end).filter(({ isRequest }) => isRequest);
  const pairs: Pair[] = [];
  let isBehind = false;
  for (const [event, answered] of groupBy(requests, (one) => [one.events.answered])) {
    const settled = settledIn(end, event);
    // Replies that name their requests may come in any order.
    const isInOrder = answered.length === 1 || answered.every(({ reply }) => !reply?.request);
    const isOneEach = settled.length === answered.length && isInOrder && !isBehind;
    // The program may read these replies only when the next ones arrive.
    isBehind = settled.length < answered.length;
    if (!isOneEach) continue;
    answered.forEach((request, i) => {
      const origin = settled[i];
      const isOfClient = origin?.isInherited === false && origin.call?.library !== undefined;
      if (isOfClient && request.decoded.isRoutine !== true) pairs.push([request, origin]);
    });
  }
  return pairs;
}
