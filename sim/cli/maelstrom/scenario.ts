/** Converts Maelstrom's flags to a scenario. */
import { isAbsolute, resolve } from 'node:path';
import { problemsOf } from '../../programs/maelstrom/entry.ts';
import { maelstromConfig, resolveFaults, serversOf } from '../../scenario/index.ts';
import { shapeProblems, writeYaml } from '../../scenario/index.ts';
import { formatDuration } from '../../support/values/index.ts';
import { writtenPath } from '../../support/io/index.ts';
import type { MaelstromFlags } from './flags.ts';

/** Returns the scenario's text, or null after appending to `problems`. */
export function scenarioOf(args: string[], flags: MaelstromFlags, problems: string[]) {
  const { bin, availability, concurrency } = flags;
  const nodes = numberOf(flags.nodeCount);
  const perNode = /^(\d+)n$/.exec(concurrency)?.[1];
  const section = {
    bin: bin && (isAbsolute(bin) ? resolve(bin) : writtenPath('.', bin)),
    args,
    workload: flags.workload,
    node_count: nodes,
    concurrency: perNode ? Number(perNode) * (Number(nodes) || 1) : numberOf(concurrency),
    time_limit: secondsOf(flags.timeLimit),
    rate: numberOf(flags.rate),
    latency: numberOf(flags.latency),
    latency_dist: flags.latencyDist,
    nemesis_interval: secondsOf(flags.nemesisInterval),
    topology: flags.topology,
    consistency_models: listOf(flags.consistencyModels),
    key_count: numberOf(flags.keyCount),
    max_txn_length: numberOf(flags.maxTxnLength),
    max_writes_per_key: numberOf(flags.maxWritesPerKey),
    availability: availability === 'total' ? 1 : numberOf(availability),
  };
  const before = problems.length;
  for (const word of args.filter((one) => isMistypedFlag(one, flags.known))) {
    problems.push(`${word} has a wrong dash, so it is no flag: type it again with plain hyphens`);
  }
  if (!bin) problems.push('--bin: name the file of your node, such as --bin ./node.js');
  const shaped = { ...section, bin: section.bin || './' };
  for (const { path: place, message } of shapeProblems(maelstromConfig, shaped)) {
    problems.push(`--${String(place[0]).replaceAll('_', '-')}: ${message}`);
  }
  const { data: config } = maelstromConfig.safeParse(section);
  if (config !== undefined) problems.push(...problemsOf(config, '.'));
  const faults = listOf(flags.nemesis ?? '');
  const cluster = { nodes: config === undefined ? 2 : serversOf(config).length };
  for (const { message } of resolveFaults(faults, cluster).problems) {
    problems.push(`--nemesis: ${message}`);
  }
  if (problems.length > before) return null;
  const scenario = {
    name: `${flags.workload} of ${bin}`,
    maelstrom: JSON.parse(JSON.stringify(section)) as unknown,
    ...(faults.length > 0 && { faults }),
  };
  return writeYaml(scenario);
}

/** Hyphens, dashes and minus signs that an editor or a web page puts in the place of `-`. */
const OTHER_DASHES = /[\u2010-\u2015\u2212\uFE58\uFE63\uFF0D]/g;

/** The published command of one challenge has `–-nemesis`, which Maelstrom passes to the node. */
function isMistypedFlag(word: string, known: readonly string[]): boolean {
  const [typed = ''] = word.split('=');
  const plain = typed.replaceAll(OTHER_DASHES, '-');
  const nameOf = (flag: string): string => flag.replace(/^-+/, '');
  const isLikeFlag = plain !== typed && plain.startsWith('-');
  return isLikeFlag && known.some((flag) => nameOf(flag) === nameOf(plain));
}

/** Invalid numbers stay strings, so that the schema reports them. */
function numberOf(text: string | undefined): number | string | undefined {
  return text !== undefined && /^-?\d*\.?\d+$/.test(text) ? Number(text) : text;
}

function secondsOf(text: string): string {
  const seconds = numberOf(text);
  return typeof seconds === 'number' ? formatDuration(Math.round(seconds * 1000) * 1000) : text;
}

const listOf = (text: string): string[] => text.split(/[\s,]+/).filter((word) => word !== '');
