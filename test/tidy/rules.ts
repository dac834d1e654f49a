/** The rules of the style guide that a machine can check, each as a function of one file. */
import * as determinism from '../../scripts/lint/determinism.mjs';
import { checkLayers, coreFolders, isIn } from './layers.ts';
import { lineOf, type Finding, type Source } from './source.ts';

export const maxColumns = 100;

/** All findings of one file. */
export function check(source: Source): Finding[] {
  return [
    checkWidth,
    checkPurpose,
    checkExports,
    checkLeftovers,
    checkBannedWords,
    checkTests,
    checkLayers,
  ].flatMap((rule) => rule(source));
}

/** A file stays within its size, and its lines within a page. */
function checkWidth({ path, text }: Source): Finding[] {
  const lines = text.replace(/\n$/, '').split('\n');
  return lines.flatMap((content, index) => {
    const width = Array.from(content).length;
    const message = `${width} columns; break the line at ${maxColumns}`;
    return width > maxColumns ? [{ path, line: index + 1, message }] : [];
  });
}

/** A file says first what it is for. */
function checkPurpose({ path, text }: Source): Finding[] {
  const lines = text.split('\n');
  const first = lines[0]?.startsWith('#!') === true ? 1 : 0;
  if (/^(?:\/\*\*|\/\/)/.test(lines[first] ?? '')) return [];
  return [{ path, line: first + 1, message: 'begin with a comment of one sentence: what for?' }];
}

/** One way to import a thing: by its name. Tools, and Schism for a class, load default exports. */
function checkExports(file: Source): Finding[] {
  const loaded = [
    'scripts/lint',
    'sim/support/types',
    'scripts/ci-reporter.ts',
    'scripts/mutation/runner.ts',
    'scripts/mutation/vitest.config.ts',
    'test/bench/verdict/project/callbacks/node.mjs',
    'test/bench/verdict/project/paxos/node.mjs',
    'test/corpus',
    'test/classes/chains/hotstuff-node.ts',
    'test/classes/chains/ibft-node.ts',
    'test/classes/chains/tendermint-node.ts',
    'test/classes/voting/node.ts',
    'test/examples/consensus/node.ts',
    'test/examples/election/node.ts',
    'test/faults/table/witnesses/class.ts',
    'test/helpers/tier-runner.ts',
  ];
  if (loaded.some((place) => isIn(file.path, place))) return [];
  return find(file, /\bexport\s+default\b|\bas\s+default\b/g, () => 'export it by its name');
}

/** Nothing is left for later. */
function checkLeftovers({ path, text, comments }: Source): Finding[] {
  const notes = comments.matchAll(/\b(?:TODO|FIXME|XXX)\b/g);
  return findings(path, text, notes, (word) => `${word}: do it now, or decide against it`);
}

/** Core code has no clock, no chance and no order of its own. */
function checkBannedWords(file: Source): Finding[] {
  if (!coreFolders.some((folder) => isIn(file.path, folder))) return [];
  return bannedWords.flatMap(([pattern, advice]) =>
    find(file, pattern, (word) => `${word.trim()}: ${advice}`),
  );
}

/**
 * A test that does not run proves nothing. `skipIf` is honest when it says so on the console, as
 * `findCorpus` does. A test for `isSoak` runs in `npm run soak`.
 */
function checkTests(file: Source): Finding[] {
  if (!file.path.endsWith('.test.ts')) return [];
  const asleep = /\b(?:test|slow|it|describe|suite|bench)\b[\w.]*\.(?:only|skip|todo)\b/g;
  const found = find(file, asleep, (word) => `${word}: let it run, or delete it`);
  if (/\b(?:console\.\w+|findCorpus)\(/.test(file.code)) return found;
  return found.concat(
    find(file, /\.(?:skipIf|runIf)\b(?!\(isSoak\))/g, () => 'print why the test is skipped'),
  );
}

const named = (names: ReadonlyMap<string, string>, before: string, after = '') =>
  [...names].map(([name, advice]): [RegExp, string] => [
    new RegExp(`${before}${name}\\b${after}`, 'g'),
    advice,
  ]);

/** Each word with its replacement; the same tables as the lint rules. */
const bannedWords: readonly (readonly [RegExp, string])[] = [
  // Not a member (`entry.Date`) and not a key (`Date: 1`).
  ...named(determinism.bannedGlobals, String.raw`(?<![\w$.])`, String.raw`(?!\s*\??:)`),
  ...named(determinism.bannedMath, String.raw`\bMath\s*\.\s*`),
  ...named(determinism.bannedMethods, String.raw`\.`),
  [/\*\*/g, determinism.powerAdvice],
  [/\.(?:sort|toSorted)\(\s*\)/g, determinism.sortAdvice],
  [/\bfor\s*\(\s*(?:const|let|var)\s+[\w$]+\s+in\b/g, determinism.forInAdvice],
  [/(?<![\w$.])(?:async|await)\b(?!\s*\??:)/g, determinism.asyncAdvice],
];

function find({ path, text, code }: Source, pattern: RegExp, say: (word: string) => string) {
  return findings(path, text, code.matchAll(pattern), say);
}

function findings(
  path: string,
  text: string,
  matches: Iterable<RegExpExecArray>,
  say: (word: string) => string,
): Finding[] {
  return Array.from(matches, (match) => ({
    path,
    line: lineOf(text, match.index),
    message: say(match[0]),
  }));
}
