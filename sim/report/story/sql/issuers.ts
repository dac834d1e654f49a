/** Which line of the user's code issued each SQL statement, and as part of which work. */
import { findCallers, type Origin, type ProgramState } from '../../../programs/cluster/index.ts';
import type { Connection } from '../connection.ts';
import type { Exchange } from '../exchange.ts';
import type { Line } from '../timeline.ts';
import { groupBy } from '../words.ts';

interface Process {
  readonly node: number;
  life: ProgramState['life'];
  /** For each of its inputs, the index of the event. */
  readonly events: number[];
  /** Known after its replay. */
  origins?: Map<Exchange, Origin>;
}

export class Issuers {
  private readonly processes = new Map<object, Process>();
  private readonly nodes = new Set<number>();

  /** After each event of a node. */
  see(node: number, { life }: ProgramState, event: number): void {
    if (!life.isUserCode) return;
    this.nodes.add(node);
    const process = this.processes.get(life.id) ?? { node, life, events: [] };
    this.processes.set(life.id, process);
    process.life = life;
    delete process.origins;
    while (process.events.length < life.version) process.events.push(event);
  }

  /** Whether this node has run code of the user. */
  knows(node: number): boolean {
    return this.nodes.has(node);
  }

  /** The event with which the work that made a call began. The first use replays its process. */
  taskOf(call: Exchange, connections: ReadonlyMap<string, Connection>): number | undefined {
    const process = this.senderOf(call);
    const origin = process && originsIn(process, connections).get(call);
    return origin && (process.events[origin.task] ?? -1);
  }

  private senderOf({ from, events: { sent } }: Exchange): Process | undefined {
    return [...this.processes.values()].findLast(
      ({ node, events: [first = Infinity] }) => node === from && first <= sent,
    );
  }

  /** Replays each process that has a statement among `kept`, and gives those lines a place. */
  write(connections: ReadonlyMap<string, Connection>, kept: ReadonlySet<Line>): void {
    const isStatement = ({ decoded }: Exchange) => decoded.statement !== undefined;
    const shown = [...connections.values()].flatMap(({ exchanges }) =>
      exchanges.filter((one) => isStatement(one) && kept.has(one.line)),
    );
    const found = [...new Set(shown.flatMap((one) => this.senderOf(one) ?? []))]
      .flatMap((process) => [...originsIn(process, connections)])
      .filter(([exchange, { callers }]) => isStatement(exchange) && callers.length > 0)
      .map(([exchange, { callers }]) => [exchange, callers] as const);
    const uses = groupBy(found, ([, callers]) => [callers[0]]);
    for (const same of uses.values()) {
      // A line that issues several statements for several callers is a helper.
      const texts = new Set(same.map(([{ decoded }]) => decoded.statement?.text));
      const outer = new Set(same.flatMap(([, callers]) => callers[1] ?? []));
      const isHelper = texts.size > 1 && outer.size > 1;
      for (const [{ line }, [place = '', caller = place]] of same) {
        line.place = isHelper ? caller : place;
      }
    }
  }
}

function originsIn(
  process: Process,
  connections: ReadonlyMap<string, Connection>,
): Map<Exchange, Origin> {
  if (process.origins !== undefined) return process.origins;
  const { node, life, events } = process;
  const found = (process.origins = new Map<Exchange, Origin>());
  const own = new Set(events);
  const inputs = groupBy(findCallers(life), (_, i) => [events[i]]);
  for (const [key, { exchanges }] of connections) {
    const calls = exchanges.filter(
      (one) =>
        one.from === node &&
        own.has(one.events.sent) &&
        one.isRequest &&
        one.decoded.isRoutine !== true,
    );
    for (const [event, sent] of groupBy(calls, (one) => [one.events.sent])) {
      const writes = (inputs.get(event) ?? []).flatMap((input) => input.writes);
      match(
        sent,
        writes.filter((one) => one.key === key),
        found,
      );
    }
    // Prefer the promise that receives the reply, because a statement may have waited in a queue
    // before it was written.
    for (const [event, answered] of groupBy(calls, (one) => [one.events.answered])) {
      if (event === undefined) continue;
      match(
        answered,
        (inputs.get(event) ?? []).flatMap((input) => input.settled),
        found,
      );
    }
  }
  return found;
}

/** A single call gets the last origin. Several are matched only if there is one origin for each. */
function match(
  calls: readonly Exchange[],
  origins: readonly Origin[],
  found: Map<Exchange, Origin>,
): void {
  if (calls.length > 1 && calls.length !== origins.length) return;
  calls.forEach((call, i) => {
    const origin = origins.at(i - calls.length);
    const isWorse = origin?.callers.length === 0 && (found.get(call)?.callers.length ?? 0) > 0;
    if (origin !== undefined && !isWorse) found.set(call, origin);
  });
}
