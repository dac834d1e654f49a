/** The page's web worker. It runs the engine, so that the user interface never blocks. */
import { answer } from './fork.ts';
import { probe } from './probe.ts';
import type { ProbeRequest, WorkerRequest } from './request.ts';

/** Defined by scripts/build-viewer.mjs. */
declare const SCHISM_VERSION: string;

interface Question {
  readonly data: { readonly id: number; readonly request: WorkerRequest | ProbeRequest };
}

interface WorkerScope {
  addEventListener(type: 'message', listener: (event: Question) => void): void;
  postMessage(message: unknown, options: object): void;
}

const scope = globalThis as unknown as WorkerScope;
scope.addEventListener('message', ({ data: { id, request } }) => {
  const result = request.type === 'probe' ? probe(request) : answer(request, SCHISM_VERSION);
  scope.postMessage({ id, answer: result }, {});
});
