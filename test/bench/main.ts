/** `npm run bench [-- name …] [--json]`: measures; the figures are of this machine, now. */
import { parseArgs } from 'node:util';
import { UsageError } from '../../sim/support/io/index.ts';
import { tableOf, type Row } from './table.ts';

/** Any other field is printed as JSON, unless there is a `text`. */
type Result = object & {
  readonly goals?: Row[];
  readonly text?: string;
  readonly hasFailed?: boolean;
};

interface Bench {
  readonly what: string;
  /** Too long to run unless it is named. */
  readonly onRequest?: true;
  run(): Promise<object>;
}

const benches: Readonly<Record<string, Bench>> = {
  engine: {
    what: 'events per CPU second of four protocols beside the bare loop, and of recording',
    run: async () => (await import('./engine.ts')).engineBench(),
  },
  throughput: {
    what: 'events per CPU second in timed runs, in the default search and with a trace',
    run: async () => (await import('./throughput.ts')).throughputBench(),
  },
  'class-packages': {
    what: 'how much faster a class is with a shared package (goal: 2 wherever that is advised)',
    onRequest: true,
    run: async () => (await import('./class-packages.ts')).classPackagesBench(values.only),
  },
  'class-lies': {
    what: 'processor time of a value of a PBFT class with lies, beside one without (goal: 3)',
    run: async () => (await import('./class-lies.ts')).classLiesBench(),
  },
  'own-module': {
    what: 'events per CPU second of Raft as a module and as a class, beside the built-in one',
    run: async () => (await import('./own-module.ts')).ownModuleBench(),
  },
  rules: {
    what: 'processor time of a search of Raft with and without the audit of a rule (goal: 1.05)',
    run: async () => (await import('./rules.ts')).rulesBench(),
  },
  nodes: {
    what: 'time, memory and bytes of trace per event from 5 to 1,000 nodes',
    run: async () => (await import('./nodes.ts')).nodesBench(values.only),
  },
  waits: {
    what: 'a long run, its replay, a passing property and searches, beside another checkout',
    onRequest: true,
    run: async () => (await import('./waits/index.ts')).waitsBench(values),
  },
  search: {
    what: 'what strategies cost beside the bare loop',
    run: async () => (await import('./search.ts')).searchBench(),
  },
  'search-memory': {
    what: 'the peak memory of a search of the example class, at two numbers of runs',
    onRequest: true,
    run: async () => (await import('./search-memory.ts')).searchMemoryBench(values),
  },
  'search-size': {
    what: 'what an event costs in a search of 500 nodes, beside one of five',
    run: async () => (await import('./search-size.ts')).searchSizeBench(),
  },
  mutants: {
    what: 'how soon the default search finds each mutant',
    run: async () => (await import('./mutants.ts')).mutantsBench(),
  },
  strategies: {
    what: 'what the default search of programs loses without each of its strategies',
    onRequest: true,
    run: async () => (await import('./strategies/index.ts')).strategiesBench(values),
  },
  'deep-bugs': {
    what: 'real bugs of the built-in protocols that the default search finds (goal: 8 of 12)',
    onRequest: true,
    run: async () => (await import('./deep-bugs/index.ts')).deepBugsBench(values),
  },
  stalls: {
    what: 'deep mutants: found from the start, and stalls from the end of their witnesses',
    onRequest: true,
    run: async () => (await import('./stalls.ts')).stallsBench(values),
  },
  'leave-out': {
    what: 'which bugs of protocols the default search misses without each of its strategies',
    onRequest: true,
    run: async () => (await import('./sampled/index.ts')).leaveOutBench(values),
  },
  'side-by-side': {
    what: 'how many bugs of protocols this checkout and another find in equal processor time',
    onRequest: true,
    run: async () => (await import('./sampled/index.ts')).sideBySideBench(values),
  },
  'held-out': {
    what: 'how many known or fresh protocol bugs the default search finds',
    onRequest: true,
    run: async () => (await import('./held-out/index.ts')).heldOutBench(),
  },
  papers: {
    what: 'whether the default search finds the known flaws of published protocols',
    onRequest: true,
    run: async () => (await import('./papers/index.ts')).papersBench(values),
  },
  peers: {
    what: 'CPU time to three bugs of one Paxos, beside plain fast-check and Spin',
    onRequest: true,
    run: async () => (await import('./peers/index.ts')).peersBench(values),
  },
  bugs: {
    what: 'how soon `simulate` finds realistic bugs, beside runs of one shape and real kills',
    onRequest: true,
    run: async () => (await import('./bugs/index.ts')).bugsBench(),
  },
  races: {
    what: 'how many races inside a server the default search finds, beside Linux',
    onRequest: true,
    run: async () => (await import('./races/index.ts')).racesBench(values),
  },
  'real-bugs': {
    what: 'how soon the shipped workloads find public bugs of etcd and NATS',
    onRequest: true,
    run: async () => (await import('./real-bugs/index.ts')).realBugsBench(values),
  },
  reports: {
    what: 'how many failure reports show the guilty event, and how short their runs are',
    onRequest: true,
    run: async () => (await import('./reports/index.ts')).reportsBench(values),
  },
  stories: {
    what: "the rows that users' plain files print, and that they omit no fault or leader",
    onRequest: true,
    run: async () => (await import('./stories.ts')).storiesBench(values),
  },
  regressions: {
    what: 'whether kept failures stay red after harmless changes, and are green after the fix',
    onRequest: true,
    run: async () => (await import('./regressions/index.ts')).regressionsBench(values.only),
  },
  'fixed-bugs': {
    what: 'what regression files and the check of a fix cost, beside the passing test',
    onRequest: true,
    run: async () => (await import('./regressions/cost.ts')).fixedBugsBench(values.only),
  },
  identity: {
    what: 'how often the identity of a failure merges two bugs, or splits one',
    onRequest: true,
    run: async () => (await import('./identity.ts')).identityBench(values),
  },
  jobs: {
    what: 'how the work grows with the number of workers',
    run: async () => (await import('./scaling.ts')).scalingBench(),
  },
  intervals: {
    what: "how often a study's 95 % intervals hold the true value, at ten runs",
    onRequest: true,
    run: async () => (await import('./intervals.ts')).intervalsBench(),
  },
  study: {
    what: 'the memory of a long study',
    onRequest: true,
    run: async () => (await import('./study.ts')).studyBench(),
  },
  growth: {
    what: 'exponents of time and memory at ten times the size',
    run: async () => (await import('./growth.ts')).growthBench(),
  },
  tests: {
    what: 'how long `npm test` takes',
    run: async () => (await import('./suites.ts')).testsBench(),
  },
  campaign: {
    what: 'runs per second of a campaign, here and over BullMQ, beside the plain loop',
    run: async () => (await import('./campaign.ts')).campaignBench(),
  },
  property: {
    what: 'what fast-check costs beside the runs themselves',
    run: async () => (await import('./property.ts')).propertyBench(),
  },
  'property-finds': {
    what: "what a property finds beside the search, in mutants and in users' modules",
    onRequest: true,
    run: async () => (await import('./property-finds.ts')).propertyFindsBench(values),
  },
  'short-property': {
    what: 'how many seeds of a short property find the classic bugs of Raft',
    onRequest: true,
    run: async () => (await import('./short-property.ts')).shortPropertyBench(values),
  },
  finds: {
    what: "the odds that the guide's test finds each bug of a class, and its false alarms",
    onRequest: true,
    run: async () => (await import('./finds/index.ts')).findsBench(values),
  },
  shrink: {
    what: 'how short violating runs become, and what it takes',
    run: async () => (await import('./shrink.ts')).shrinkBench(),
  },
  'shrink-cost': {
    what: 'processor time from a find to its report, for executables and servers',
    onRequest: true,
    run: async () => (await import('./shrink-cost/index.ts')).shrinkCostBench(values),
  },
  verdict: {
    what: 'processor time to a report or a pass, and from the failure of a class to its report',
    onRequest: true,
    run: async () => (await import('./verdict/index.ts')).verdictBench(values),
  },
  exhaustive: {
    what: 'generated states per CPU second of exhaustive search',
    run: async () => (await import('./exhaustive.ts')).exhaustiveBench(),
  },
  replication: {
    what: 'recovery point and latency of the modes of replication, under the same faults',
    run: async () => (await import('./replication.ts')).replicationBench(),
  },
  protocols: {
    what: 'the consensus protocols: events per CPU second, messages per command',
    run: async () => (await import('./protocols.ts')).protocolsBench(),
  },
  programs: {
    what: "people's own programs beside the same for the engine, and beside Node",
    run: async () => (await import('./programs.ts')).programsBench(),
  },
  postgres: {
    what: 'start, reset and runs a minute of the real server, beside PGlite and an ordinary server',
    onRequest: true,
    run: async () => (await import('./postgres/index.ts')).postgresBench(),
  },
  services: {
    what: 'first and later runs of an Express and a NestJS service, beside plain Node',
    onRequest: true,
    run: async () => (await import('./services/index.ts')).servicesBench(),
  },
  linux: {
    what: 'Go nodes on the model of Linux, beside the same nodes in real time',
    onRequest: true,
    run: async () => (await import('./linux.ts')).linuxBench(values),
  },
  servers: {
    what: 'runs a minute of real servers under the search, beside etcd in real time',
    onRequest: true,
    run: async () => (await import('./servers.ts')).serversBench(values),
  },
  checkers: {
    what: 'CPU milliseconds of the history checkers',
    run: async () => (await import('./checkers.ts')).checkersBench(),
  },
  ring: {
    what: 'what placing keys by hashing costs, how even it is, and how many keys move',
    run: async () => (await import('./ring.ts')).ringBench(),
  },
  start: {
    what: 'processor time of a start beside `node -e 0`, from the package and from the checkout',
    run: async () => (await import('./start.ts')).startBench(),
  },
  'first-command': {
    what: "processor time of the install and a newcomer's commands, beside another checkout",
    onRequest: true,
    run: async () => (await import('./first-command/index.ts')).firstCommandBench(values),
  },
  compiled: {
    what: 'the Raft of etcd, compiled to WebAssembly, beside the native one',
    run: async () => (await import('./compiled.ts')).compiledBench(),
  },
  stage: {
    what: 'the live cluster: processor time of a frame in Chromium, memory over an hour',
    async run() {
      const { frameTimes, sessionMegabytes } = await import('./stage.ts');
      return { ...(await frameTimes()), sessionMb: sessionMegabytes() };
    },
  },
  viewer: {
    what: 'the page of a long trace in Chromium: size, first paint, a step, scrolling, a million',
    run: async () => (await import('./viewer.ts')).viewerBench(),
  },
};

const { values, positionals } = parseArgs({
  options: {
    json: { type: 'boolean' },
    // The rest is for `reports`, and `only` also for `linux` and `nodes`.
    only: { type: 'string' },
    print: { type: 'boolean' },
    out: { type: 'string' },
    time: { type: 'string' },
    reuse: { type: 'boolean' },
    // For `races`, which also takes `only` and `time`. `real-bugs` takes those two and `seed`.
    columns: { type: 'string' },
    runs: { type: 'string' },
    seed: { type: 'string' },
    against: { type: 'string' },
    // For `strategies`, which also takes `only` and `seed`. `property-finds` also takes `columns`.
    work: { type: 'string' },
    // For `leave-out` and `side-by-side`, which also take `only`, `seed`, `time` and `against`.
    sample: { type: 'string' },
    // For `deep-bugs`, which also takes `only`, `seed` and `time`.
    without: { type: 'string' },
    // For `finds`, which also takes `only`, `seed`, `time`, `columns` and `against`.
    quick: { type: 'boolean' },
    store: { type: 'boolean' },
    check: { type: 'boolean' },
  },
  allowPositionals: true,
});

const unknown = positionals.filter((name) => !(name in benches));
if (unknown.length > 0) {
  console.error(
    `no such bench: ${unknown.join(', ')}; there are: ${Object.keys(benches).join(', ')}`,
  );
  process.exit(2);
}

function exitIfMistake(error: unknown): never {
  if (!(error instanceof UsageError)) throw error;
  console.error(error.message);
  process.exit(2);
}

// Benchmarks count the events and the time of one thread.
process.env['SCHISM_PROPERTY_JOBS'] = '1';

const usual = Object.keys(benches).filter((name) => benches[name]?.onRequest !== true);
const results: Record<string, Result> = {};
for (const name of positionals.length > 0 ? positionals : usual) {
  const bench = benches[name] as Bench;
  console.error(`${name}: ${bench.what}`);
  results[name] = await bench.run().catch(exitIfMistake);
  if (results[name].hasFailed === true) process.exitCode = 1;
}
if (values.json === true) {
  const [only, other] = Object.values(results);
  console.log(JSON.stringify(other === undefined ? only : results));
} else {
  const rows: Row[] = [];
  for (const [name, result] of Object.entries(results)) {
    const { goals = [], text, ...details } = result;
    rows.push(...goals);
    if (text !== undefined) console.log(text);
    else if (Object.keys(details).length > 0)
      console.log(`${name} ${JSON.stringify(details, null, 2)}`);
  }
  if (rows.length > 0) console.log(`\n${tableOf(rows)}`);
}
