/** Mistakes in a Raft that is written in Go, tested as `schism maelstrom test` tests it. */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Pair } from './pair.ts';
import { edited, failScenario } from './scenario.ts';

const SOURCES = resolve(import.meta.dirname, '../../outside/go-raft');

/** Replaces the file that names the mistakes. The second argument is the time of the switch. */
const SWITCH = `package main

import (
	"os"
	"strconv"
	"time"
)

var fixedFrom, _ = strconv.ParseFloat(os.Args[2], 64)

func checkMistake() {}

func wrong(name string) bool {
	since := time.Now().UnixMilli() - time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()
	return os.Args[1] == name && float64(since) < fixedFrom
}
`;

/** Knows the forms in which the sources call `wrong`. */
function withoutSwitch(source: string, mistake: string): string {
  const own = `wrong\\("${mistake}"\\)`;
  const [, unused] = new RegExp(`\\((\\w+) \\|\\| ${own}\\)`).exec(source) ?? [];
  const block = (test: string) => new RegExp(`^(\\t+)if ${test} \\{\\n([^]*?)^\\1\\}\\n`, 'gm');
  return source
    .replace(
      new RegExp(`^\\t+(?:${unused} := .*|\\(${unused} \\|\\| .* &&|checkMistake.*)\\n`, 'gm'),
      '',
    )
    .replace(block(own), (_all, _indent, body: string) => body.replaceAll(/^\t/gm, ''))
    .replace(new RegExp(`${own} && `), '')
    .replace(block(`.* && !${own}`), '')
    .replace(block('wrong\\(.*'), '')
    .replaceAll(/\((\w+) \|\| wrong\("[^"]+"\)\)/g, '$1')
    .replaceAll(/ && !wrong\("[^"]+"\)/g, '');
}

/**
 * The Go runtime schedules another executable differently, so the one with the switch is tested.
 * A report cannot look into it.
 */
function build(): void {
  cpSync(SOURCES, 'switched', { recursive: true });
  writeFileSync('switched/mistakes.go', SWITCH);
  const env = { ...process.env, CGO_ENABLED: '0', GOTOOLCHAIN: 'local' };
  const flags = ['-trimpath', '-buildvcs=false', '-ldflags=-s -w', '-o', resolve('raft')];
  execFileSync('go', ['build', ...flags], { cwd: 'switched', env });
}

interface GoPair extends Pick<Pair, 'cause' | 'reads'> {
  readonly mistake: string;
  readonly seed: number;
  /** In milliseconds. */
  readonly latency?: number;
}

function goPair({ mistake, seed, latency = 10, ...about }: GoPair): Pair {
  const scenario = {
    name: 'lin-kv of raft',
    maelstrom: {
      bin: './raft',
      args: [mistake, 'Infinity'],
      node_count: 3,
      time_limit: '3s',
      rate: 10,
      latency,
    },
    faults: [{ at: '900ms', isolate: '{leader}', for: '1300ms' }],
    allowed_faults: { partition: true },
  };
  return {
    ...about,
    name: `raft-go-${mistake}`,
    set: 'long',
    seconds: 10,
    async writeWrong(folder) {
      for (const file of readdirSync(SOURCES).filter((name) => name !== 'mistakes.go')) {
        const source = readFileSync(join(SOURCES, file), 'utf8');
        writeFileSync(join(folder, file), withoutSwitch(source, mistake));
      }
    },
    fail(_folder, seconds) {
      build();
      return failScenario(scenario, seed, seconds);
    },
    opened: (_folder, text) => edited(text, []),
    switched: async (told) => (ms) =>
      edited(told, [{ path: ['maelstrom', 'args'], value: [mistake, String(ms)] }]),
  };
}

export const goRafts = [
  goPair({
    mistake: 'votes-twice',
    cause: 'A server grants its vote although it has voted for another in this term.',
    reads: ['term'],
    latency: 90,
    seed: 1,
  }),
  goPair({
    mistake: 'drops-timed-out-entry',
    cause: 'A leader removes the entry of a request that has timed out from its log.',
    reads: [],
    seed: 1,
  }),
  goPair({
    mistake: 'ignores-previous-term',
    cause: 'A follower checks that its log reaches prev_index, but not the term there.',
    reads: ['prev_index', 'prev_term'],
    seed: 1,
  }),
  goPair({
    mistake: 'commits-on-minority',
    cause: 'A leader commits an entry that has one copy fewer than a majority.',
    reads: ['success', 'next'],
    seed: 1,
  }),
];
