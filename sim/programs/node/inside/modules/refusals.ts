/** The Node modules that cannot run in the simulated Node.js, each with its reason and remedy. */

/** The remedy of every refusal that the real `node` does not have. */
export const USE_REAL_NODE = "give the program runtime: 'node'";

export const refusals: Readonly<Record<string, string>> = {
  child_process: `it starts another process; ${USE_REAL_NODE}`,
  cluster: `it forks processes; ${USE_REAL_NODE}, or a count`,
  worker_threads: `it starts a thread; ${USE_REAL_NODE}`,
  inspector: 'it debugs the real process',
  'inspector/promises': 'it debugs the real process',
  repl: 'it reads a terminal',
  wasi: `it reaches the files of this machine; ${USE_REAL_NODE}`,
  trace_events: 'it traces the real process',
  domain: `it changes every emitter of the real process; ${USE_REAL_NODE}`,
  sqlite: `it is native code; ${USE_REAL_NODE}`,
  ffi: `it calls native code; ${USE_REAL_NODE}`,
  sea: `it reads the real executable; ${USE_REAL_NODE}`,
  test: `it runs tests in the real process; ${USE_REAL_NODE}`,
  'test/reporters': `it reports tests of the real process; ${USE_REAL_NODE}`,
};
