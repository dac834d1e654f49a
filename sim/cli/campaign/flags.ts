/** The flags of `schism campaign`. */
import {
  allowOutsideOption,
  faultsOption,
  machineOption,
  type ExitCode,
  type GlobalOptions,
  type Session,
} from '../terminal/index.ts';

export type CampaignFlags = GlobalOptions & {
  readonly [Name in OptionName]?: Name extends 'json' | 'once' | 'allowOutside' ? boolean : string;
};

export type Run = (
  args: readonly string[],
  flags: CampaignFlags,
  session: Session,
) => ExitCode | Promise<ExitCode>;

export const options = {
  runs: [
    '-n, --runs <number>',
    'total number of runs over all scenarios; the findings are reproducible',
  ],
  time: [
    '-t, --time <duration>',
    'how long to search, such as 8h; the findings then depend on machine speed',
  ],
  seed: ['-s, --seed <seed>', 'a number or any word (default: SCHISM_SEED, or else random)'],
  faults: faultsOption,
  machine: machineOption,
  shard: ['--shard <i/n>', 'run shard i of n, counted from 1; "campaign merge" joins the shards'],
  round: ['--round <number>', 'batches per round; use at least one per worker (default: 64)'],
  jobs: ['-j, --jobs <number>', 'worker processes on this machine (default: one per CPU core)'],
  queue: ['--queue <url>', 'share the work through Redis: redis://host:6379'],
  memory: ['--memory <MB>', "the heap limit of each worker (default: Node's)"],
  runTimeout: ['--run-timeout <duration>', 'the wall-clock limit for a single run (default: 60s)'],
  metrics: [
    '--metrics <where>',
    'publish Prometheus metrics on a port, on host:port, or in a file',
  ],
  once: ['--once', 'exit when the campaign ends, instead of waiting for the next'],
  allowOutside: allowOutsideOption,
  since: [
    '--since <commit>',
    'compare with the campaigns of this commit, or with this campaign id',
  ],
  junit: ['--junit <file>', 'write the result as JUnit XML'],
  sarif: ['--sarif <file>', 'write the findings as SARIF'],
  out: ['-o, --out <file>', "the HTML report (default: report.html in the campaign's folder)"],
  store: ['--store <folder>', 'where campaigns are stored (default: out/campaigns)'],
  json: ['--json', 'print only JSON lines'],
} as const;

export type OptionName = keyof typeof options;
