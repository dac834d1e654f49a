/** Which line of the user's code issued each message and file call, and as part of which work. */
import { findCallers, type InputCallers } from '../cluster/index.ts';
import type { Origin, Output, ProgramState } from '../cluster/index.ts';
import type { Connection } from './connection.ts';
import type { Exchange } from './exchange.ts';
import { isSure, likelyOrigins, sureOrigins, type Endpoint } from './origins.ts';
import { PackageStatements } from './packages.ts';
import type { Line } from './timeline.ts';
import { groupBy } from '../../report/story/index.ts';

type Connections = ReadonlyMap<string, Connection>;

interface Process {
  readonly node: number;
  life: ProgramState['life'];
  /** For each of its inputs, the index of the event. */
  readonly events: number[];
  /** Known after its replay. */
  replayed?: Replayed;
}

interface Replayed {
  readonly inOrder: readonly InputCallers[];
  readonly inputs: Endpoint['inputs'];
  readonly likely: Map<Exchange, Origin>;
  readonly sure: Map<Exchange, Origin>;
}

/** A line of the story, and the lines of code behind it. */
interface Issued {
  readonly line: Line;
  /** The statement, command or call, without its values. */
  readonly kind: string;
  readonly callers: Origin['callers'];
}

export class Issuers {
  /** `write` fills it. */
  readonly packages = new PackageStatements();
  private readonly processes = new Map<object, Process>();
  private readonly nodes = new Set<number>();

  /** After each event of a node. */
  see(node: number, { life }: ProgramState, event: number): void {
    if (!life.isUserCode) return;
    this.nodes.add(node);
    const process = this.processes.get(life.id) ?? { node, life, events: [] };
    this.processes.set(life.id, process);
    process.life = life;
    delete process.replayed;
    while (process.events.length < life.version) process.events.push(event);
  }

  /** Whether this node has run code of the user. */
  knows(node: number): boolean {
    return this.nodes.has(node);
  }

  /** The event with which the work that made a call began. The first use replays its process. */
  taskOf(call: Exchange, connections: Connections): number | undefined {
    const process = this.senderOf(call);
    const origin = process && replay(process, connections).likely.get(call);
    return origin && (process.events[origin.task] ?? -1);
  }

  private senderOf({ from, events: { sent } }: Exchange): Process | undefined {
    return [...this.processes.values()].findLast(
      ({ node, events: [first = Infinity] }) => node === from && first <= sent,
    );
  }

  /** Replays each process that has a line among `shown`, and gives its lines their places. */
  write(connections: Connections, datagrams: readonly Exchange[], shown: readonly Line[]): void {
    const kept = new Set(shown.flatMap((line) => line.parts ?? line));
    this.placeMessages(connections, kept);
    this.placeDatagrams(connections, datagrams, kept);
    for (const line of shown) {
      const places = line.parts?.map(({ place }) => place) ?? this.filePlaces(line, connections);
      const [first] = places;
      if (first !== undefined && places.every((place) => place === first)) line.place = first;
    }
  }

  private filePlaces({ fileCall }: Line, connections: Connections): (string | undefined)[] {
    const process = fileCall && this.processes.get(fileCall.process);
    if (fileCall === undefined || process === undefined) return [];
    const input = replay(process, connections).inOrder[fileCall.input];
    return fileCall.indexes.map((index) => placeOf(input?.fileCalls[index]));
  }

  private placeDatagrams(
    connections: Connections,
    datagrams: readonly Exchange[],
    kept: ReadonlySet<Line>,
  ): void {
    for (const sent of groupBy(datagrams, (one) => [`${one.from} ${one.events.sent}`]).values()) {
      const shown = sent.find(({ line }) => kept.has(line));
      const process = shown && this.senderOf(shown);
      if (shown === undefined || process === undefined) continue;
      const inputs = replay(process, connections).inputs.get(shown.events.sent) ?? [];
      const places = inputs.flatMap((input) => input.datagrams).map(placeOf);
      if (places.length !== sent.length) continue;
      for (const [i, { line }] of sent.entries()) {
        const place = places[i];
        if (place !== undefined) line.place = place;
      }
    }
  }

  private placeMessages(connections: Connections, kept: ReadonlySet<Line>): void {
    const all = [...connections.values()].flatMap(({ exchanges }) => exchanges);
    const issued = [...groupBy(all, (one) => [this.senderOf(one)])].flatMap(([process, sent]) => {
      if (process === undefined || !sent.some(({ line }) => kept.has(line))) return [];
      const { likely, sure } = replay(process, connections);
      this.packages.add(
        sent.map((one) => ({ decoded: one.decoded, library: likely.get(one)?.call?.library })),
      );
      return sent.map((one): Issued => {
        const { statement, name } = one.decoded;
        const callers = (statement === undefined ? sure : likely).get(one)?.callers ?? [];
        return { line: one.line, kind: statement?.text ?? name, callers };
      });
    });
    setPlaces(issued);
  }
}

const placeOf = (output: Output | undefined): string | undefined =>
  output !== undefined && isSure(output) ? output.callers[0] : undefined;

function setPlaces(issued: readonly Issued[]): void {
  for (const [place, same] of groupBy(issued, ({ callers }) => callers.slice(0, 1))) {
    // A line that issues several kinds of requests for several callers is a helper.
    const kinds = new Set(same.map(({ kind }) => kind).filter((kind) => kind !== 'Connect'));
    const outer = new Set(same.flatMap(({ callers }) => callers[1] ?? []));
    const isHelper = kinds.size > 1 && outer.size > 1;
    for (const { line, callers } of same) line.place = isHelper ? (callers[1] ?? place) : place;
  }
}

function replay(process: Process, connections: Connections): Replayed {
  if (process.replayed !== undefined) return process.replayed;
  const { node, life, events } = process;
  const inOrder = findCallers(life);
  const inputs = groupBy(inOrder, (_, i) => [events[i]]);
  const ends = [...connections]
    .filter(([, { exchanges }]) => exchanges.some(({ from }) => from === node))
    .map(([key, { exchanges }]): Endpoint => ({ node, key, exchanges, inputs }));
  const likely = new Map(ends.flatMap((end) => [...likelyOrigins(end)]));
  const sure = new Map(ends.flatMap((end) => [...sureOrigins(end)]));
  process.replayed = { inOrder, inputs, likely, sure };
  return process.replayed;
}
