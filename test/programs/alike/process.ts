/** `process`, `console` and node:module. */
import { EventEmitter, once } from 'node:events';
import fs from 'node:fs';
import module from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { pause, sayResult, type Cases } from './case.ts';
import { fileCases } from './files.ts';
import { runtimeCases } from './runtime.ts';

export const processCases: Cases = {
  ...fileCases,
  ...runtimeCases,
  'the working directory'(say) {
    const before = process.cwd();
    const folder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'cwd-')));
    process.chdir(folder);
    fs.writeFileSync('note', 'here');
    say(path.resolve('.') === folder, fs.readFileSync(`${folder}/note`, 'utf8'));
    for (const wrong of ['note', 'missing']) {
      try {
        process.chdir(wrong);
      } catch (error) {
        say((error as NodeJS.ErrnoException).code);
      }
    }
    process.chdir(before);
    fs.rmSync(folder, { recursive: true });
  },
  async warnings(say) {
    const received = ({ name, code, detail }: Error & Record<string, unknown>) =>
      say(name, code, detail);
    process.on('warning', received as never);
    process.emitWarning('one', { type: 'Mine', code: 'M1', detail: 'more' });
    process.emitWarning('two', 'Other');
    clearTimeout(setTimeout(() => {}, 2 ** 31));
    await pause(1);
    const emitter = new EventEmitter().setMaxListeners(1);
    emitter.on('x', say).on('x', say);
    await pause(1);
    process.off('warning', received);
    sayResult(say, () => process.emitWarning(1 as never));
  },
  async 'a signal to itself arrives later'(say) {
    const keepAlive = setTimeout(() => {}, 1000);
    const received = once(process, 'SIGUSR2');
    say(process.kill(process.pid, 'SIGUSR2'), process.kill(process.pid, 'SIGWINCH'));
    say((await received)[0]);
    clearTimeout(keepAlive);
    sayResult(say, () => process.kill(process.pid, 'SIGNONE'));
  },
  'wrong arguments of process'(say) {
    sayResult(say, () => process.exit('one'));
    sayResult(say, () => process.hrtime(1 as never));
    sayResult(say, () => process.chdir(1 as never));
  },
  'state of the process'(say) {
    const mask = process.umask('077');
    say(process.umask(mask), process instanceof EventEmitter, process.features.tls_sni);
    say(Object.keys(process.resourceUsage()).length);
    say(Array.isArray(Reflect.get(module, 'globalPaths')));
  },
  'console writes through process.stdout'(say) {
    const written: string[] = [];
    const { stdout } = process;
    stdout.write = (text: string) => written.push(text) > 0;
    console.group('a');
    console.dir({ b: { c: 1 } }, { depth: 0 });
    console.log('two\nlines');
    console.groupEnd();
    console.time('t');
    console.timeEnd('t');
    Reflect.deleteProperty(stdout, 'write');
    say(JSON.stringify(written).replace(/[\d.]+ms/, 'some ms'));
  },
};
