/** The check before a release: no bug has become clearly dearer, and no right class is accused. */
import { chosenBy, guideTest, measureAll, twinOf, VALUES, type Trial } from './measure.ts';
import { isClearlyDearer, type Finds } from './odds.ts';
import { alarmsIn, errorsIn, listed, perFind } from './report.ts';
import { budgetToCheck, canShowLoss, readStored } from './stored.ts';

export async function check(only: string | undefined, firstSeed: number) {
  const stored = readStored();
  const storedOf = (name: string) => stored[name] as Finds;
  const { bugs, classes } = chosenBy(only);
  const judged = bugs.filter((name) => name in stored && canShowLoss(storedOf(name)));
  const common = { checkout: '.', searcher: 'schism', firstSeed, values: VALUES } as const;
  const tallies = await measureAll([
    ...classes.map((name): Trial => ({ ...common, name, budget: guideTest })),
    ...judged.map((name): Trial => ({ ...common, name, budget: budgetToCheck(storedOf(name)) })),
  ]);
  const results = new Map(tallies.map(([{ name }, tally]) => [name, tally]));
  const { accused, inconclusive } = alarmsIn(results);
  const errors = errorsIn(results);
  const lost = [...results]
    .filter(([name, now]) => name !== twinOf(name) && isClearlyDearer(storedOf(name), now))
    .map(([name, now]) => {
      const before = perFind(storedOf(name), 'work');
      return `${name}: ${now.finds} finds in ${now.work} events, where a find took ${before}`;
    });
  const unstored = bugs.filter((name) => !(name in stored));
  const tooRare = bugs.filter((name) => name in stored && !judged.includes(name));
  const text = [
    ...listed('Too rare to show a loss', tooRare),
    ...listed('Right classes that are inconclusive', inconclusive),
    ...listed('FAILED: bugs without stored work; add them with --store', unstored),
    ...listed('FAILED: bugs that have become clearly dearer', lost),
    ...listed('FAILED: right classes that are accused', accused),
    ...listed('FAILED: trials that ended with an error', errors),
    `Checked ${judged.length} of ${bugs.length} bugs, and ${classes.length} right classes.`,
  ].join('\n');
  const hasFailed = [unstored, lost, accused, errors].some(({ length }) => length > 0);
  return { text, hasFailed, results: Object.fromEntries(results) };
}
