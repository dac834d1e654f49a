/** The file and line of the user's code that issued each SQL statement. */
import { findCallers, type Callers, type ProgramState } from '../../programs/index.ts';
import type { Connection } from '../connection.ts';
import type { Exchange } from '../exchange.ts';
import type { Line } from '../timeline.ts';
import { statementsOf } from './lines.ts';

interface Process {
  readonly node: number;
  life: ProgramState['life'];
  /** For each of its inputs, the index of the event. */
  readonly events: number[];
}

export class Issuers {
  private readonly processes = new Map<object, Process>();

  /** After each event of a node. */
  see(node: number, { life }: ProgramState, event: number): void {
    if (!life.isUserCode) return;
    const process = this.processes.get(life.id) ?? { node, life, events: [] };
    this.processes.set(life.id, process);
    process.life = life;
    while (process.events.length < life.version) process.events.push(event);
  }

  /** Replays each process that has a statement among `kept`, and gives those lines a place. */
  write(connections: ReadonlyMap<string, Connection>, kept: ReadonlySet<Line>): void {
    const found = new Map<Exchange, Callers>();
    for (const { node, life, events } of this.processes.values()) {
      const own = new Set(events);
      const used = [...connections]
        .map(([key, connection]) => ({ key, statements: statementsOf(connection) }))
        .filter(({ statements: [first] }) => first?.from === node && own.has(first.events.sent));
      if (!used.some(({ statements }) => statements.some(({ line }) => kept.has(line)))) continue;
      const inputs = groupBy(findCallers(life), (_, i) => events[i]);
      for (const { key, statements } of used) {
        for (const [event, sent] of groupBy(statements, (one) => one.events.sent)) {
          const writes = (inputs.get(event) ?? []).flatMap((input) => input.writes);
          const origins = writes.filter((one) => one.key === key).map(({ callers }) => callers);
          match(sent, origins, found);
        }
        // Prefer the promise that receives the reply, because a statement may have waited in a
        // queue before it was written.
        for (const [event, answered] of groupBy(statements, (one) => one.events.answered)) {
          if (event === undefined) continue;
          const settled = (inputs.get(event) ?? []).flatMap((input) => input.settled);
          match(answered, settled, found);
        }
      }
    }
    const uses = groupBy([...found], ([, callers]) => callers[0]);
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

/**
 * A single statement gets the last origin. Several are matched only if there is one origin for
 * each.
 */
function match(
  statements: readonly Exchange[],
  origins: readonly Callers[],
  found: Map<Exchange, Callers>,
): void {
  if (statements.length > 1 && statements.length !== origins.length) return;
  statements.forEach((statement, i) => {
    const callers = origins.at(i - statements.length) ?? [];
    if (callers.length > 0) found.set(statement, callers);
  });
}

function groupBy<Item, Key>(items: readonly Item[], keyOf: (item: Item, i: number) => Key) {
  const groups = new Map<Key, Item[]>();
  items.forEach((item, i) => {
    const key = keyOf(item, i);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  });
  return groups;
}
