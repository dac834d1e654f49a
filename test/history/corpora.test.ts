/** Third-party histories with known verdicts. Skipped with a notice if they are not available. */
import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { models } from '../../invariants/history/index.ts';
import { check } from '../../invariants/history/check.ts';
import { readHistory } from '../../sim/history/formats/index.ts';
import { findCorpus } from '../helpers/corpora.ts';

const folder = findCorpus('porcupine');
const isHere = folder !== null;

/** From Porcupine's own test: of 000 to 050 exactly these are linearizable. */
const linearizable = new Set([
  '002',
  '005',
  '007',
  '018',
  '025',
  '031',
  '038',
  '045',
  '048',
  '049',
]);

/** The reply of a related write makes one of the operations in conflict needless. */
const notMinimal = new Set(['004', '013', '027', '030', '032', '043']);

function checkFile(path: string): ReturnType<typeof check> {
  const { history, model, problems } = readHistory(readFileSync(path, 'utf8'));
  expect(problems).toEqual([]);
  const build = models[model ?? ''];
  if (build === undefined) throw new Error(`${path}: no model ${model}`);
  return check(history, build());
}

describe.skipIf(!isHere)('Porcupine', () => {
  for (const file of isHere ? readdirSync(`${folder}/etcd`).toSorted() : []) {
    const isValid = linearizable.has(file.slice(5, 8));
    test(`${file} is ${isValid ? '' : 'not '}linearizable, explained by few operations`, () => {
      const { verdict, counterexample, configurations } = checkFile(`${folder}/etcd/${file}`);
      expect(verdict).toBe(isValid ? 'valid' : 'invalid');
      expect(configurations).toBeLessThanOrEqual(200);
      if (isValid) return;
      expect(counterexample?.minimal).toBe(!notMinimal.has(file.slice(5, 8)));
      expect(counterexample?.history.length).toBeLessThanOrEqual(20);
    });
  }

  for (const file of isHere ? readdirSync(`${folder}/kv`).toSorted() : []) {
    test(`${file} has the verdict in its name`, () => {
      const { verdict } = checkFile(`${folder}/kv/${file}`);
      expect(verdict).toBe(file.includes('ok') ? 'valid' : 'invalid');
    });
  }
});
