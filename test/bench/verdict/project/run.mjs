// Runs the test of one folder, and prints its result as a last line of JSON.
const [name, seed, variant] = process.argv.slice(2);
const { test } = await import(`./${name}/test.mjs`);

try {
  const env = variant === 'wrong' ? { BUG: '1' } : {};
  const { runs } = await test(env, { seed: Number(seed), time: '30m' });
  console.log(JSON.stringify({ runs, found: null }));
} catch (error) {
  if (error.found === undefined) throw error;
  console.error(error.message);
  const { runs, faults, events } = error.found;
  console.log(JSON.stringify({ runs, found: { faults, shrunkEvents: events } }));
}
