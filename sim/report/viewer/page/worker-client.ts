/**
 * Sends requests to the worker. Its script is inlined in the page, so that it works from file://.
 */
import { traceEncoder, unpackWithBytes } from '../../../trace/index.ts';
import type { LiveAnswer, LiveRequest } from '../live/request.ts';
import { source } from './app-state.ts';
import type {
  ProbeAnswer,
  ForkRequest,
  LessonAnswer,
  LessonRequest,
  ProbeRequest,
  WorkerAnswer,
  WorkerRequest,
} from '../fork/request.ts';

/** The worker's script; defined by scripts/build-viewer.mjs. */
declare const SCHISM_WORKER: string;

type Answer = WorkerAnswer | ProbeAnswer | LiveAnswer | LessonAnswer;

let worker: Worker | null = null;
let next = 0;
const waiting = new Map<number, (answer: Answer) => void>();

export function ask(request: WorkerRequest): Promise<WorkerAnswer>;
export function ask(request: ProbeRequest): Promise<ProbeAnswer>;
export function ask(request: LiveRequest): Promise<LiveAnswer>;
export function ask(request: LessonRequest): Promise<LessonAnswer>;
export function ask(
  request: WorkerRequest | ProbeRequest | LiveRequest | LessonRequest,
): Promise<Answer> {
  worker ??= start();
  const id = next++;
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    worker?.postMessage({ id, request }, {});
  });
}

/** Programs cannot run in a browser, so `schism view` forks them. */
export async function askServer(request: ForkRequest): Promise<WorkerAnswer> {
  try {
    const response = await fetch('fork', {
      method: 'POST',
      headers: { 'x-schism-token': source.value.forkToken ?? '' },
      body: traceEncoder().encode(request),
    });
    if (!response.ok) return { type: 'failed', problem: 'the server refused: reload the page' };
    return unpackWithBytes(await response.bytes()) as WorkerAnswer;
  } catch {
    return { type: 'failed', problem: 'schism view is no longer running' };
  }
}

function start(): Worker {
  const url = URL.createObjectURL(
    new Blob([source.value.own ?? '', '\n', SCHISM_WORKER], { type: 'text/javascript' }),
  );
  const made = new Worker(url);
  made.addEventListener('message', (event: MessageEvent<{ id: number; answer: WorkerAnswer }>) => {
    const { id, answer } = event.data;
    waiting.get(id)?.(answer);
    waiting.delete(id);
  });
  made.addEventListener('error', ({ message }) => {
    for (const resolve of waiting.values()) resolve({ type: 'failed', problem: message });
    waiting.clear();
    worker = null;
  });
  return made;
}
