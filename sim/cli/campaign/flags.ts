/** The flags of `schism campaign`. */
import {
  allowOutsideOption,
  faultsOption,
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
  runs: ['-n, --runs <number>', 'runs of all scenarios together; the findings are repeatable'],
  time: ['-t, --time <duration>', 'how long to search, such as 8h; the findings may vary then'],
  seed: ['-s, --seed <seed>', 'a number or any word (default: SCHISM_SEED, else by chance)'],
  faults: faultsOption,
  shard: ['--shard <i/n>', 'do part i of n, from 1; merge joins the parts'],
  round: ['--round <number>', 'batches in a round; at least as many as workers (default: 64)'],
  jobs: ['-j, --jobs <number>', 'workers on this machine (default: one for each core)'],
  queue: ['--queue <url>', 'share the work through Redis: redis://host:6379'],
  memory: ['--memory <MB>', "the heap of each worker (default: Node's)"],
  patience: ['--patience <duration>', 'how long one run may take (default: 60s)'],
  metrics: ['--metrics <where>', 'Prometheus metrics: a port, host:port, or a file'],
  once: ['--once', 'end with the campaign instead of waiting for the next'],
  allowOutside: allowOutsideOption,
  since: ['--since <commit>', 'compare with the campaigns of a commit, or with one by its id'],
  junit: ['--junit <file>', 'write the result as JUnit XML'],
  sarif: ['--sarif <file>', 'write the findings as SARIF'],
  out: ['-o, --out <file>', "where the page goes (default: report.html in the campaign's folder)"],
  store: ['--store <folder>', 'where campaigns are kept (default: out/campaigns)'],
  json: ['--json', 'print lines of JSON and nothing else'],
} as const;

export type OptionName = keyof typeof options;
