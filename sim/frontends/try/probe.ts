/** One run without faults, in which `try` sends requests one by one and sees their answers. */
import { NotSimulatedError, type Observer, type World } from '../../engine/index.ts';
import { maskSecrets } from '../../support/io/index.ts';
import {
  findRoutes,
  Listeners,
  programOn,
  programStates,
  runWhile,
} from '../../programs/cluster/index.ts';
import { PROBED, sendInput, unknownHostText, watchReads } from '../../programs/cluster/index.ts';
import type { Process, Reads, Served, Sighting } from '../../programs/cluster/index.ts';
import { ClientSource, openPrograms } from '../simulate/index.ts';
import { runInSlices } from '../../trace/index.ts';
import { formFields, jsonIn, type Sample } from './steps.ts';
import { postgresWrites, sqlWrites, Traffic, type Write } from './writes.ts';

export interface Answer {
  /** 0: there was no response, or a program has exited. */
  readonly status: number;
  /** Parsed if it is JSON. Without a response, the cause. */
  readonly body: unknown;
  readonly headers: Readonly<Record<string, string>>;
  /** The path that gave the answer, after redirects. */
  readonly path: string;
  /** A program has exited. The probe has gone back to the time before the request. */
  readonly exits?: true;
  /** What the user's code printed meanwhile. */
  readonly printed: string;
  readonly writes: readonly Write[];
  /** Absent unless the request was watched. */
  readonly reads?: Reads;
}

/** A program that fails before it is ready. Nothing has been tested then. */
export class StartError extends NotSimulatedError {
  override readonly reason = 'not-started';
  /** The program that has exited, if that is the cause. */
  program?: string | undefined;
  unknownHosts?: ReadonlySet<string>;
}

const TIMEOUT_US = 15_000_000;
/** What a handler does just after its answer belongs to its request. */
const AFTERMATH_US = 50_000;
const MOST_EVENTS = 100_000;

const ERROR_LINE = /^(?! +at ).*(?:[eE]rror\b|ERROR\b).*\w/;

/** It sends each request of its input with the `http` of the generated test. */
const CLIENT = `({ http, note }) => {
  async function send({ origin, method, path, body, isForm, headers, isGuest }) {
    const content = isForm ? new URLSearchParams(body) : body;
    if (!isGuest) return http(origin).send(method, path, content, headers);
    const answer = await fetch(origin + path, { method, redirect: 'manual' });
    return { status: answer.status, path: answer.headers.get('location') ?? path };
  }
  process.stdin.on('data', (line) => {
    const request = JSON.parse(line);
    if (request === null) return;
    send(request)
      .catch((error) => ({ status: 0, body: String(error.cause?.code ?? error.message) }))
      .then((answer) => note(request.id, JSON.stringify(answer)));
  });
  return new Promise(() => setInterval(() => {}, 1e9));
}`;

interface Saved {
  readonly world: World;
  readonly chunks: number;
}

export class Probe {
  readonly listeners = new Listeners();
  /** The tables that were written after the start. */
  readonly tables = new Set<string>();
  /** The hosts that programs looked up in vain. */
  readonly unknownHosts = new Set<string>();
  /** What requests needed that is not simulated. */
  readonly refusals: NotSimulatedError[] = [];
  /** The last line about an error that the user's code printed. */
  errorLine: string | null = null;
  /** The error and the output of the last program that has exited during a wait. */
  lastExit = '';
  private world = undefined as unknown as World;
  private start = undefined as unknown as Saved;
  private traffic = new Traffic();
  /** By program: what it has shown on the real `node`. */
  private readonly served = new Map<string, Served>();
  /** By node: the last tick that was read. */
  private ticks: unknown[] = [];
  private definitionsAtStart = 0;
  private requests = 0;
  private recent = { printed: '', writes: [] as Write[] };
  private sightings: Sighting[] = [];

  private readonly observer: Observer = {
    beforeEvent: (event) => this.listeners.beforeEvent(event),
    afterEvent: (world, { event }) => {
      this.listeners.afterEvent(world);
      const state = programOn(world.nodes[event.actor]);
      if (state === null) return;
      for (const host of state.life.lastTick.unknownHosts ?? []) this.unknownHosts.add(host);
      if (this.ticks[event.actor] !== state.life.lastTick) this.read(state.program, state.life);
      this.ticks[event.actor] = state.life.lastTick;
      if (!state.life.isUserCode || state.said.length === 0) return;
      const said = state.said.filter((one) => !one.includes(PROBED.mark)).join('\n');
      this.recent.printed = `${this.recent.printed}\n${said}`.slice(0, 10_000);
      const line = said.split('\n').findLast((one) => ERROR_LINE.test(one));
      if (line !== undefined) this.errorLine = maskSecrets(line).trim().slice(0, 200);
    },
  };

  /** Throws a `StartError` unless all programs get ready. */
  static async open(options: object, caller: string): Promise<Probe> {
    const client = new ClientSource(CLIENT);
    const quiet = { faults: [], machine: 'mild', duration: '3m', clients: 1, client };
    const subject = await openPrograms({ ...probed(options), ...quiet }, caller);
    const probe = new Probe();
    const begin = (world: World) => {
      probe.world = world;
      probe.listeners.begin(world);
    };
    const observers = [{ ...probe.observer, begin }];
    const interrupted = () => !probe.world.isStarting;
    Array.from(runInSlices(subject.prepare('1'), { interrupted, observers }, 1));
    const { world, unknownHosts } = probe;
    if (world.isStarting) {
      const lines = [startProblem(world), ...[...unknownHosts].map(unknownHostText)];
      const program = failedIn(world)?.program;
      throw Object.assign(new StartError(lines.join('\n  ')), { program, unknownHosts });
    }
    world.observer = probe.observer;
    probe.definitionsAtStart = probe.traffic.definitions;
    probe.run(1000, () => true);
    probe.start = probe.save();
    return probe;
  }

  /** The virtual time after which all programs were ready. */
  get readyMs(): number {
    return Math.round(this.world.readyAt / 1000);
  }

  /** Whether tables or indexes were created after all programs seemed ready. */
  get hasDefined(): boolean {
    return this.traffic.definitions > this.definitionsAtStart;
  }

  /** Goes back to the time at which all programs were ready. */
  rewind(): void {
    this.goTo({ ...this.start, world: this.start.world.fork() });
    this.tables.clear();
  }

  /** False if a program would exit meanwhile. Then no time passes. */
  wait(seconds: number): boolean {
    const before = this.save();
    const until = this.world.now + seconds * 1e6;
    // The world's clock moves only with its events.
    sendInput(this.world, this.client, 'null', seconds * 1e6);
    this.run(seconds * 1e6, () => true);
    if (this.world.violation === null) return this.world.now >= until;
    this.lastExit = `${this.world.violation.message}\n${this.recent.printed}`;
    this.goTo(before);
    return false;
  }

  /** `isGuest`: without cookies, headers and body. `isWatched`: finds the fields that are read. */
  send(
    origin: string,
    request: Sample,
    how: { isGuest?: boolean; isWatched?: boolean } = {},
  ): Answer {
    const before = this.save();
    const id = `answer ${++this.requests}`;
    const body = request.isForm === true ? formFields(request.body) : request.body;
    const reports = () => programOn(this.world.nodes[this.client])?.reports;
    const seen = reports()?.version ?? 0;
    const note = () =>
      reports()
        ?.since(seen)
        .find(([kind, name]) => kind === 'note' && name === id)?.[2];
    let refusal: string | undefined;
    const exchange = () => {
      const headers = { ...request.headers, ...(how.isWatched && { [PROBED.header]: '1' }) };
      const line = JSON.stringify({ ...request, ...how, headers, body, origin, id });
      try {
        sendInput(this.world, this.client, line, 0);
        this.run(TIMEOUT_US, () => note() === undefined);
        this.run(AFTERMATH_US, () => true);
      } catch (error) {
        if (!(error instanceof NotSimulatedError)) throw error;
        this.refusals.push(error);
        refusal = error.message.split('\n', 1).join('');
      }
    };
    this.recent = { printed: '', writes: [] };
    this.sightings = [];
    const reads = how.isWatched === true ? watchReads(JSON.stringify(body), exchange) : exchange();
    if (reads !== undefined) {
      reads.isParsed ||= this.sightings.some(({ isParsed }) => isParsed);
      reads.fields.push(...this.sightings.flatMap(({ read }) => (read ? [read] : [])));
    }
    const { violation } = this.world;
    const blank = { status: 0, body: 'no answer', headers: {}, path: request.path };
    const rest = { ...this.recent, ...(reads && { reads }) };
    if (violation === null && refusal === undefined) {
      for (const { table } of rest.writes) this.tables.add(table);
      return { ...blank, ...(JSON.parse((note() ?? '{}') as string) as object), ...rest };
    }
    this.goTo(before);
    const why = refusal ?? violation?.message;
    const exits = /no-exit|no-uncaught-error/.test(violation?.invariant ?? '');
    const printed = `${rest.printed}\n${why}`;
    return { ...blank, ...rest, body: why, printed, writes: [], ...(exits && { exits }) };
  }

  /** The routes of a program that has had a request. Null if its runtime does not show them. */
  routesOf(program: string): Served | null {
    const state = programStates(this.world).find((one) => one.program === program);
    return (state && findRoutes(state.life)) ?? this.served.get(program) ?? null;
  }

  private read(program: string, { lastTick }: Process): void {
    const { writes } = this.recent;
    for (const { event, context } of lastTick.logs) {
      if (event !== 'sql_result') continue;
      const { text = '', tag = '' } = context as Readonly<Record<string, string>>;
      writes.push(...postgresWrites(text, tag));
    }
    for (const act of lastTick.acts)
      if (act.kind === 'part') writes.push(...this.traffic.read(act.message));
    for (const text of lastTick.stderr.split(PROBED.mark).slice(1)) {
      const sighting = Object(jsonIn(text.replace(/\n.*/s, ''))) as Sighting;
      this.sightings.push(sighting);
      writes.push(...sqlWrites(sighting.sql ?? ''));
      if (sighting.served !== undefined) this.served.set(program, sighting.served);
    }
  }

  private get client(): number {
    return this.world.nodeIds.findLastIndex((id) => /^client(?:-1)?$/.test(id));
  }

  private save(): Saved {
    return { world: this.world.fork(), chunks: this.traffic.chunks.length };
  }

  private goTo({ world, chunks }: Saved): void {
    this.traffic = new Traffic(this.traffic.chunks.slice(0, chunks));
    this.ticks = world.nodes.map((node) => programOn(node)?.life.lastTick);
    this.world = world;
    world.observer = this.observer;
  }

  private run(forUs: number, holds: () => boolean): void {
    const { world } = this;
    const last = world.counters.events + MOST_EVENTS;
    runWhile(world, world.now + forUs, () => world.counters.events < last && holds());
  }
}

/** A program on the real `node` shows its routes only when it is asked to. */
function probed(options: { readonly programs?: object }): object {
  const all = Object.entries(options.programs ?? {}).map(([name, one]) => {
    const config = one as { runtime?: string; env?: object };
    const env = { ...config.env, [PROBED.variable]: '1' };
    return [name, config.runtime === 'node' ? { ...config, env } : config] as const;
  });
  return all.length === 0 ? options : { ...options, programs: Object.fromEntries(all) };
}

const failedIn = (world: World) =>
  programStates(world).find(({ ended }) => ended !== null && ended.code !== 0);

function startProblem(world: World): string {
  const failed = failedIn(world);
  if (!failed?.ended) return world.violation?.message ?? 'the programs do not get ready';
  const { program, ended, lastLine } = failed;
  const said = ended.error ?? (lastLine && `It last printed: ${lastLine}`) ?? '';
  const head = `${program} does not start: it exits with code ${ended.code}`;
  return [head, ...said.split('\n').slice(0, 6).filter(Boolean)].join('\n  ');
}

export const isSuccess = (answer?: Pick<Answer, 'status'>): boolean =>
  answer !== undefined && answer.status > 0 && answer.status < 400;

export const textOf = ({ body }: Pick<Answer, 'body'>): string =>
  typeof body === 'string' ? body : (JSON.stringify(body) ?? '');

export const NO_TABLE = /(?:relation|table) \S+ (?:does not|doesn't) exist|no such table/i;

export const lacksTable = (answer: Answer): boolean =>
  NO_TABLE.test(textOf(answer) + answer.printed);

export const resultOf = (answer?: Answer): string =>
  answer === undefined ? 'no answer' : answer.status ? `status ${answer.status}` : textOf(answer);
