/** The course as a whole: its beginning, its captions, its questions, and how chapters end. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inChapters } from '../../sim/report/viewer/chapters.ts';
import { lessonsIn } from '../../sim/report/viewer/lessons.ts';
import {
  challengeOf,
  exceededLimit,
  isGoalReached,
} from '../../sim/report/viewer/model/challenge.ts';
import { slow } from '../helpers/slow.ts';
import { sessionAfter, SOLUTIONS } from './solutions.ts';

const all = await lessonsIn(join(import.meta.dirname, '../../scenarios'));
const REFERENCE = 'lessons/intro-picture';
const wordsIn = (text = '') => text.trim().split(/\s+/).length;
const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);

test('it begins with one node and one value, and ends with the reference', () => {
  expect(all[0]?.subject.scenario.cluster_config.nodes).toBe(1);
  expect(all[0]?.lesson.hide).toContain('lamps');
  expect(all.at(-1)?.id).toBe(REFERENCE);
});

test.each([
  ['lamp', 'is a check'],
  ['majority', 'more than half'],
  ['quorum', 'is called a quorum'],
  ['leader', 'put all writes in order'],
  ['term', 'called term 1'],
  ['log', 'a list of changes'],
  ['no-op', 'changes nothing'],
  ['index', 'number above a column'],
  ['commit', 'final'],
  ['heartbeat', 'a regular AE'],
  ['snapshot', 'a copy of its data'],
  ['configuration', 'list of voters'],
])('the first caption with "%s" explains it', (word, explanation) => {
  const captions = all.flatMap(({ lesson }) => lesson.beats.map(({ say }) => say));
  expect(captions.find((say) => new RegExp(`\\b${word}`).test(say))).toContain(explanation);
});

test('a caption has about 15 words, and at most three share one picture', () => {
  const lengths = all.flatMap(({ lesson }) => lesson.beats.map(({ say }) => wordsIn(say)));
  expect(sum(lengths) / lengths.length).toBeLessThanOrEqual(15.5);
  for (const { id, lesson } of all) {
    const { beats } = lesson;
    expect(beats.filter(({ say }) => wordsIn(say) > 20)).toEqual([]);
    const frozen = beats.filter((_, i) =>
      [1, 2, 3].every((by) => beats[i + by]?.when === beats[i]?.when && !beats[i + by]?.restored),
    );
    if (id !== REFERENCE) expect(frozen, id).toEqual([]);
  }
});

test.each(all.map(({ id, lesson }) => [id, lesson] as const))(
  'the question of %s is short, and its choices are alike',
  (_id, { question, choices = [] }) => {
    expect(wordsIn(question)).toBeLessThanOrEqual(22);
    expect(choices).toHaveLength(3);
    const reasoned = choices.filter((choice) => /:|\b(?:because|since|unless|so)\b/.test(choice));
    expect(reasoned, 'no choice gives a reason').toEqual([]);
    const lengths = choices.map(({ length }) => length);
    expect(Math.max(...lengths) - Math.min(...lengths)).toBeLessThanOrEqual(8);
  },
);

const NEGATIVE = /\b(?:no|not|none|neither|nothing|never|without)\b/i;
const wordSet = (text: string) => new Set(text.toLowerCase().match(/[\w=]+/g));

/** For each choice, how many of its words the other choices repeat. */
function sharedWords(choices: readonly string[]): number[] {
  const sets = choices.map(wordSet);
  return sets.map((own) =>
    sum(
      sets
        .filter((other) => other !== own)
        .map((other) => [...own].filter((word) => other.has(word)).length),
    ),
  );
}

interface Forms {
  readonly lengths: number[];
  readonly shared: number[];
  readonly negative: boolean[];
}

type Guess = (forms: Forms, place: number) => boolean;
const guesses: Record<string, Guess> = {
  'the longest': ({ lengths }, i) => lengths[i] === Math.max(...lengths),
  'the shortest': ({ lengths }, i) => lengths[i] === Math.min(...lengths),
  'the one of middle length': ({ lengths }, i) =>
    lengths[i] === lengths.toSorted((a, b) => a - b)[1],
  'the one most like the others': ({ shared }, i) => shared[i] === Math.max(...shared),
  'the one least like the others': ({ shared }, i) => shared[i] === Math.min(...shared),
  'a negative one': ({ negative }, i) => negative[i] === true || !negative.includes(true),
  'the first': (_, i) => i === 0,
  'the second': (_, i) => i === 1,
  'the third': (_, i) => i === 2,
};

test.each(Object.entries(guesses))('picking %s is about as good as chance', (_name, picks) => {
  // Among equal choices, the student picks one at random.
  const wins = all.map(({ lesson: { choices = [], answer = 0 } }) => {
    const forms = {
      lengths: choices.map(({ length }) => length),
      shared: sharedWords(choices),
      negative: choices.map((choice) => NEGATIVE.test(choice)),
    };
    const picked = [...choices.keys()].filter((i) => picks(forms, i));
    return picked.includes(answer - 1) ? 1 / picked.length : 0;
  });
  expect(Math.abs(sum(wins) / all.length - 1 / 3)).toBeLessThanOrEqual(0.1);
});

test('each chapter ends with a challenge or a live cluster', () => {
  const passive = inChapters(all).filter(
    ({ live, lessons }) => live === undefined && lessons.at(-1)?.lesson.challenge === undefined,
  );
  expect(passive.map(({ title }) => title)).toEqual([]);
});

const challenges = all.flatMap(({ id, subject }) => {
  const challenge = challengeOf(subject.scenario, subject.catalogue);
  return challenge === null ? [] : [[id, challenge] as const];
});

slow.each(challenges)('the challenge of %s is solved, but not with its rule', (id, challenge) => {
  const solution = new Map(Object.entries(SOLUTIONS)).get(id);
  if (solution === undefined) throw new Error('add a solution to test/viewer/solutions.ts');
  const { scene, past } = sessionAfter(solution, challenge).moment();
  expect(isGoalReached(challenge, scene)).toBe(true);
  expect(exceededLimit(challenge, past)).toBeNull();
  if (challenge.setup.mutant === null) return;
  const unbroken = { ...challenge, setup: { ...challenge.setup, mutant: null } };
  expect(sessionAfter(solution, unbroken).world.violation).toBeNull();
});
