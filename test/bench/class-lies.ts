/** The processor time of a value of a PBFT class with lies, beside one without. */
import { buildThisCheckout, guideTest, measure } from './finds/measure.ts';

const VALUES = 200;

export async function classLiesBench(): Promise<object> {
  buildThisCheckout();
  const withoutLiesMs = await valueMs(0);
  const withLiesMs = await valueMs(1);
  return { withoutLiesMs, withLiesMs, ratio: Number((withLiesMs / withoutLiesMs).toFixed(2)) };
}

async function valueMs(test: number): Promise<number> {
  const trial = { name: 'pbft', test, checkout: '.', firstSeed: 1, values: VALUES };
  const { seconds, violated } = await measure({ ...trial, searcher: 'schism', budget: guideTest });
  if (violated !== undefined) throw new Error(`the correct class violates ${violated}`);
  return Math.round((1000 * seconds) / VALUES);
}
