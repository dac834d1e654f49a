/**
 * Runs one executable on the model of Linux, without the engine:
 *
 *   npx tsx test/linux/run.ts [--calls] [--seed N] [--stdin TEXT] [--seconds N] PATH [ARGUMENT…]
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { callName } from '../../sim/programs/linux/call-names.ts';
import { tracing } from '../../sim/programs/linux/kernel.ts';
import { runAlone } from './run-alone.ts';

const text = { type: 'string' } as const;
const { values, positionals } = parseArgs({
  options: { calls: { type: 'boolean' }, seed: text, stdin: text, seconds: text },
  allowPositionals: true,
});
if (values.calls === true) {
  tracing.onCall = ({ id, kernel, call: [number = 0, ...given] }, result) => {
    const call = `${callName(number)}(${given.map((value) => value.toString(16)).join(', ')})`;
    process.stderr.write(`${kernel.now} ${id} ${call} = ${String(result)}\n`);
  };
}
const [path = '', ...args] = positionals;
const { lines, ...rest } = await runAlone(resolve(path), {
  args,
  seed: Number(values.seed ?? 1),
  seconds: Number(values.seconds ?? 60),
  ...(values.stdin !== undefined && { stdin: `${values.stdin}\n` }),
});
process.stdout.write(`${[...lines, JSON.stringify(rest)].join('\n')}\n`);
