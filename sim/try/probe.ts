/** One run without faults: finds out where the programs listen, and what some requests get. */
import type { World } from '../engine/index.ts';
import type { ProgramState } from '../programs/index.ts';
import { openPrograms } from '../simulate/index.ts';
import { runInSlices } from '../trace/index.ts';
import type { HttpRequest } from './openapi.ts';
import { asFunction } from './test-text.ts';

export interface Answer {
  /** 0: there was no response. */
  readonly status: number;
  /** The body, or the cause of the failure. */
  readonly text: string;
}

export interface Probed {
  /** The virtual time after which all programs were ready. */
  readonly readyMs: number;
  /** By program. */
  readonly listeners: ReadonlyMap<string, readonly { address: string; port: number }[]>;
  /** In the order of the requests; the list ends early if the run did. */
  readonly answers: readonly Answer[];
}

/** A program that fails before it is ready. Nothing has been tested then. */
export class StartError extends Error {}

const TIMEOUT_MS = 15_000;

const clientText = (origin: string, requests: readonly HttpRequest[]) => `async ({ note }) => {
  for (const request of ${JSON.stringify(requests)}) {
    try {
      const signal = AbortSignal.timeout(${TIMEOUT_MS});
      const url = ${JSON.stringify(origin)} + request.path;
      const response = await fetch(url, { ...request, signal });
      note('answer', { status: response.status, text: await response.text().catch(() => '') });
    } catch (error) {
      note('answer', { status: 0, text: String(error.cause?.code ?? error.message) });
    }
  }
}`;

export async function probe(
  options: object,
  caller: string,
  origin: string,
  requests: readonly HttpRequest[],
): Promise<Probed> {
  const client = asFunction(clientText(origin, requests));
  const quiet = { faults: [], machine: 'mild', duration: '2m', clients: 1, client };
  const subject = await openPrograms({ ...options, ...quiet }, caller);
  const listeners = new Map<string, { address: string; port: number }[]>();
  let answers: Answer[] = [];
  let seen: World | undefined;
  const look = (world: World) => {
    for (const { program, life, reports } of statesOf(world)) {
      const notes = reports?.since(0).filter(([kind]) => kind === 'note') ?? [];
      if (notes.length > 0) answers = notes.map(([, , value]) => value as unknown as Answer);
      if (world.isStarting || !life.isUserCode || listeners.has(program)) continue;
      const bound = [...life.servers().keys()].map((key) => key.split(' '));
      const all = bound.map(([address = '', port]) => ({ address, port: Number(port) }));
      listeners.set(
        program,
        all.filter(({ port }) => port > 0),
      );
    }
  };
  const interrupted = () => answers.length >= requests.length;
  const observers = [{ begin: (world: World) => void (seen = world), afterEvent() {} }];
  const slices = runInSlices(subject.prepare('1'), { interrupted, observers }, 20);
  for (const world of slices) look(world);
  const world = seen as World;
  look(world);
  if (world.isStarting) throw new StartError(startProblem(world));
  const readyMs = Math.round(world.readyAt / 1000);
  return { readyMs, listeners, answers: answers.slice(0, requests.length) };
}

const statesOf = ({ nodes }: World) =>
  nodes.flatMap(({ state }) => (state === null ? [] : [state as ProgramState]));

function startProblem(world: World): string {
  const failed = statesOf(world).find(({ ended }) => ended !== null && ended.code !== 0);
  if (!failed?.ended) return world.violation?.message ?? 'the programs do not get ready';
  const { program, ended, lastLine } = failed;
  const said = ended.error ?? (lastLine && `It last printed: ${lastLine}`) ?? '';
  const head = `${program} does not start: it exits with code ${ended.code}`;
  return [head, ...said.split('\n').slice(0, 6).filter(Boolean)].join('\n  ');
}
