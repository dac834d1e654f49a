/**
 * Runs each argument as a program, and prints how the runs ended. It has a process of its own,
 * because the profiler takes seconds to start in one that holds the code of many tests.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { timeLimits } from '../../sim/support/io/index.ts';
import { runPrograms } from '../programs/run-programs.ts';

const calm = `setInterval(() => console.log('calm'), 1000);`;
const errorOf = ({ name, message }: Error) => ({ name, message });

// The first run compiles, which may take longer than the short limits.
await runPrograms({ calm });
Object.assign(timeLimits, { slice: 100, patience: 1500, profile: 500 });

const ended: Record<string, object> = {};
for (const endless of process.argv.slice(2)) {
  const error = await runPrograms({ calm, endless }).catch(errorOf);
  ended[endless] = { ...error, linesOfNextRun: (await runPrograms({ calm })).said.length };
}

ended['in a context'] = await new AsyncLocalStorage<number>()
  .run(1, () => runPrograms({ endless: 'await null;\nfor (;;);' }))
  .catch(errorOf);
await new Promise((resume) => setImmediate(resume));
console.log(JSON.stringify(ended));
