/** One C program makes every modelled system call. Linux and the model must print the same. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { callName, callNumber } from '../../../sim/programs/linux/call-names.ts';
import { handlers } from '../../../sim/programs/linux/calls/index.ts';
import { support } from '../../../sim/programs/linux/calls/support.ts';
import { temporaryFolder } from '../../cli/harness.ts';
import { runAlone } from '../../linux/run-alone.ts';
import { isSkipped, missingC } from './nodes.ts';

// prettier-ignore
const parts = [
  'files', 'folders', 'pipes', 'polling', 'sockets', 'signals', 'timers', 'threads', 'processes',
  'memory', 'machine', 'disk', 'tcp', 'udp', 'local', 'corners', 'aio', 'startup', 'flags',
  'semaphores',
];
const ABSENT_CALLS = support.flatMap(({ level, names }) => (level === 'absent' ? names : []));
const REFUSED_CALLS = support.flatMap(({ level, names }) => (level === 'refused' ? names : []));
const program = join(temporaryFolder(), 'calls');
const onLinux = (part: string) =>
  execFileSync(program, [part], { encoding: 'utf8', timeout: 60_000 });

describe.skipIf(isSkipped('system calls', missingC))('system calls', () => {
  beforeAll(() => {
    const cwd = join(import.meta.dirname, 'calls');
    const sources = readdirSync(cwd).filter((name) => name.endsWith('.c'));
    execFileSync('gcc', ['-w', '-pthread', ...sources, '-o', program], { cwd });
    chmodSync(program, 0o710);
  });

  test.each(parts)('%s: the model answers as Linux does, in any order of threads', async (part) => {
    const expected = onLinux(part);
    for (const seed of [1, 2, 3]) {
      const { lines, end } = await runAlone(program, { args: [part], seed });
      expect([`${lines.join('\n')}\n`, end]).toEqual([expected, { code: 0 }]);
    }
  });

  test('the program leaves out no modelled call', () => {
    const tested = new Set(
      parts
        .map(onLinux)
        .join('')
        .match(/^\w+(?=\()/gm),
    );
    const modelled = handlers.flatMap((handler, number) => (handler ? [callName(number)] : []));
    expect(
      modelled.filter((name) => !tested.has(name)).toSorted((a, b) => a.localeCompare(b)),
    ).toEqual([...ABSENT_CALLS, ...REFUSED_CALLS].toSorted((a, b) => a.localeCompare(b)));
  });

  const make = (name: string, ...values: number[]) =>
    runAlone(program, { args: ['one', ...[callNumber(name), ...values].map(String)] });

  test.each(ABSENT_CALLS)('%s is absent, as in an older kernel', async (name) => {
    expect((await make(name)).lines).toEqual(['one() = ENOSYS']);
  });

  test.each([
    ['inotify_init1', [], 'the system call inotify_init1', 'ENOSYS'],
    ['fcntl', [1, 1024], 'command 1024 of the system call fcntl', 'EINVAL'],
    ['ioctl', [1, 0x1234], 'request 0x1234 of the system call ioctl', 'ENOTTY'],
    ['prctl', [22], 'option 22 of the system call prctl', 'EINVAL'],
    ['socket', [17, 3], 'a socket of family 17', 'EAFNOSUPPORT'],
    ['futex', [0, 7], 'operation 7 of the system call futex', 'ENOSYS'],
    ['setitimer', [2], 'a timer of processor time', 'EINVAL'],
    ['clone', [0x2_0000], 'the flags 0x20000 of clone', 'EINVAL'],
    ['clone', [0x1_0900], 'a thread with its own descriptors or directory', 'EINVAL'],
    ['clone', [10], 'a child that ends without SIGCHLD', 'EINVAL'],
    ['clone', [0x4011], 'the flags 0x4000 of clone', 'EINVAL'],
    ['pipe2', [0, 0x4000], 'the flags 0x4000 of pipe2', 'EINVAL'],
    ['fcntl', [1, 4, 0x2000], 'the flags 0x2000 of F_SETFL', 'EINVAL'],
    ['ioctl', [1, 0x5452], 'request 0x5452 of the system call ioctl', 'ENOTTY'],
    ['mmap', [0, 1, 0, 0x28], 'the flags 0x8 of mmap', 'EINVAL'],
    ['mremap', [0, 1, 1, 5], 'the flags 0x4 of mremap', 'EINVAL'],
    ['futex', [0, 0x201], 'the flags 0x200 of futex', 'ENOSYS'],
    ['clock_nanosleep', [2], 'a timer of processor time', 'EINVAL'],
    ['sched_setscheduler', [0, 6], 'the scheduling policy 6', 'EINVAL'],
    ['splice', [], 'the system call splice', 'EINVAL'],
    ['fsetxattr', [1], 'setting an extended attribute', 'EOPNOTSUPP'],
  ])('%s with %j is refused, and listed', async (name, values, what, error) => {
    expect(await make(name, ...values)).toMatchObject({
      lines: [`one() = ${error}`],
      end: { code: 0 },
      refusedCalls: [what],
    });
  });

  test.each([
    ['futex', [0, 6], 'a futex with priorities'],
    ['mmap', [0, 1, 0, 9], 'the flags 0x8 of mmap'],
    ['open', [0, 0x1000_0002], 'the flags 0x10000000 of open'],
    ['fallocate', [1, 8], 'the flags 0x8 of fallocate'],
    ['kill', [1, 15], 'a signal to the process that has started it'],
  ])('%s with %j gets no answer, and is named', async (name, values, refused) => {
    const { lines, end } = await make(name, ...values);
    expect([lines, end]).toEqual([[], expect.objectContaining({ refused })]);
  });
});

const hasTools = ['/usr/lib/python3/dist-packages/psutil', '/usr/bin/pgrep'].every(existsSync);
const missingTools = hasTools ? null : 'apt-get install python3-psutil procps';

test.skipIf(isSkipped('/proc', missingC ?? missingTools))(
  'psutil, ps and pgrep see other processes as on Linux (seed 1)',
  async () => {
    const args = [join(import.meta.dirname, 'calls/supervisor.py')];
    const expected = execFileSync('/usr/bin/python3', args, { encoding: 'utf8', timeout: 60_000 });
    const { lines, end } = await runAlone('/usr/bin/python3', { args });
    expect([`${lines.join('\n')}\n`, end]).toEqual([expected, { code: 0 }]);
  },
);
