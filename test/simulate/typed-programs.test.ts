/** The guide's test needs no cast, and its mistakes do not compile. `npm run types` checks it. */
import { expect, expectTypeOf, test } from 'vitest';
import { program, simulate, type Passed } from '../../sim/index.ts';
import type { SharedOptions, Simulated, SimulateOptions } from '../../sim/index.ts';
import { postgres, redis } from '../../sim/programs/stand-ins/index.ts';

const shared = {
  faults: ['kill', 'break', 'pause', 'partition', 'delay', 'clock', 'error-reply'],
  machine: { new_pids: true },
  strict: true,
} satisfies SharedOptions;
const aimed: SharedOptions<'db'> = { faults: { kill: ['db'] }, machine: 'linux' };
const restart = { after: '1s', only: 'start' } as const;
const worker = program<{ got: number[]; step: 'idle' | 'saved' }>('./worker.ts', { count: 3 });

const typed = () =>
  [
    simulate({
      ...shared,
      programs: {
        db: redis(),
        sql: { run: postgres() },
        plain: { run: './a.js', restart: { after: '1s', only: 'start' } },
      },
      sometimes: { saved: ({ plain }) => plain.some((one) => one['step'] === 'saved') },
      async finally({ db, sql, noted }) {
        expectTypeOf(await db.lrange('reports', 0, -1)).toEqualTypeOf<string[]>();
        expectTypeOf(await db.xlen('events')).toEqualTypeOf<number>();
        expectTypeOf<keyof typeof sql>().toEqualTypeOf<'query'>();
        expectTypeOf(noted<number>('sum')).toEqualTypeOf<number[]>();
      },
    }),
    simulate({
      ...aimed,
      programs: { db: redis(), worker, api: program('./api.ts', { restart }) },
      always: {
        ordered: (all) => all.worker.every(({ got = [] }) => got.every((n, i) => n === i)),
        // @ts-expect-error A worker has no such field.
        renamed: (all) => all.worker.every((one) => one.hasGap === false),
        // @ts-expect-error No step has this name.
        misspelt: (all) => all.worker.every((one) => one.step !== 'svaed'),
      },
    }),
    simulate({ ...shared, compose: './compose.yaml', programs: { api: { restart } } }),
  ] as const;

const untyped = () =>
  [
    simulate({
      programs: { db: postgres() },
      finally: ({ db }) => expectTypeOf<keyof typeof db>().toEqualTypeOf<'query'>(),
    }),
    simulate({ programs: JSON.parse('{}') }),
    simulate({ programs: { app: JSON.parse('{}') }, strict: '0.14.0' }),
  ] as const;

const mistakes = () => [
  // @ts-expect-error A program has no such key.
  simulate({ ...shared, programs: { worker, app: { run: './a.js', cuont: 2 } } }),
  // @ts-expect-error No option has this name.
  simulate({ ...shared, programs: { worker }, sead: 1 }),
  // @ts-expect-error No program has this name.
  simulate({ programs: { worker }, faults: { kill: ['wroker'] } }),
  // @ts-expect-error No fault has this name.
  { faults: ['eror-reply'] } satisfies Partial<SimulateOptions>,
];

test('program adds only a type', () => {
  expect(worker).toEqual({ run: './worker.ts', count: 3 });
  type Three<Result> = readonly [Promise<Result>, Promise<Result>, Promise<Result>];
  expectTypeOf(typed).returns.toEqualTypeOf<Three<Passed>>();
  expectTypeOf(untyped).returns.toEqualTypeOf<Three<Simulated>>();
  expectTypeOf(mistakes).toBeFunction();
  expectTypeOf(shared.faults).toExtend<SimulateOptions['faults']>();
  expectTypeOf<'fault-hit-nothing'>().toExtend<NonNullable<Passed['warnings']>[number]['code']>();
  expectTypeOf(postgres()).toExtend<ReturnType<typeof redis>>();
});
