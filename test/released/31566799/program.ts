/** What a program written for release 31566799 adds to that of d006f2f7, which it could use too. */
import { simulate, type ProgramOptions, type SearchOptions, type SimulateOptions } from 'schism';
import type { Recording, Schedule } from 'schism/property';
import { etcd, mongodb, mysql, nats, type StandIn } from 'schism/stand-ins';
import { program as earlier } from '../d006f2f7/program.ts';

type Maybe<Value> = Value | undefined;

/** Each reader states the type of every field that it reads. */
export const readers = {
  program: (it: ProgramOptions): [Maybe<'node'>, Maybe<true>, unknown] => [
    it.runtime,
    it.server,
    it.options?.['port'],
  ],
  options: (it: SimulateOptions): Maybe<readonly string[]> => it.independentOfTime,
  search: (it: SearchOptions): Maybe<'harsh' | 'mild' | 'linux'> => it.machine,
  schedule: (it: Schedule): [Recording | null, Maybe<number>] => [
    it.keep(),
    it.caught()?.faultFreeFrom,
  ],
};

export const servers: StandIn[] = [etcd(), mongodb(), mysql(), nats()];

export const service: SimulateOptions = {
  programs: { api: { run: 'npm start', runtime: 'node' }, db: { run: './db.mjs', server: true } },
  faults: { stall: ['db'], wipe: ['db'], destroy: ['api'] },
  machine: { linux: true },
  describe: (bytes) => `${bytes.length} bytes`,
};

export async function program(): Promise<object> {
  const { runs } = await simulate({
    programs: { account: { run: '../69c25a8/account.mjs', env: { LIMIT: 0 } } },
    faults: ['kill'],
    machine: 'linux',
    always: { 'one account': ({ account }) => account.length <= 1 },
    independentOfTime: ['one account'],
    strategy: 'timelines',
    runs: 2,
    seed: 1,
    time: '2m',
    duration: '3s',
  });
  return { ...(await earlier()), onLinux: runs };
}
