/** The Node modules that cannot run in a simulation, each with the reason and the remedy. */
export const refusals: Readonly<Record<string, string>> = {
  child_process: 'it starts another process; make that a program of the cluster',
  cluster: 'it forks processes; give the program a count instead',
  worker_threads:
    'it starts a thread, whose timing cannot be reproduced; do its work in the program',
  inspector: 'it debugs the real process',
  'inspector/promises': 'it debugs the real process',
  repl: 'it reads a terminal',
  wasi: 'it reaches the files of this machine',
  trace_events: 'it traces the real process',
  domain: 'it changes every emitter of the real process; use AsyncLocalStorage',
  sqlite: 'SQLite is not supported; run the service on Postgres if its ORM allows that',
};
