/** The schema of `programs`: what runs on each node, in how many copies and which environment. */
import { z } from 'zod';
import { pause, show, FILE_PATH, MODULE_PATH } from '../../support/values/index.ts';
import { restart } from './restart.ts';
import { startConfig } from './start.ts';

const word = z
  .union([z.string(), z.number(), z.boolean()], { error: 'expected text, a number, true or false' })
  .transform(String);

/** Host names. A program with several nodes gets a number after its name. */
const NAME = /^(?=.*[a-z])[a-z\d][\w.-]{0,252}$/i;
const HOST = /^(?:localhost(?::\d{1,5}){1,2}|[\w.-]{1,253})$/i;

const readiness = z
  .union(
    [
      z.literal('exit').describe('It is a job, such as a migration, and has exited with code 0.'),
      z.strictObject({ port: z.int().min(1).max(65_535).describe('It listens on this port.') }),
      z.strictObject({
        url: z
          .url({ protocol: /^https?$/, error: 'expected a URL: http://localhost:3000/health' })
          .describe('A GET of this URL from its own machine has a status below 400.'),
      }),
    ],
    { error: "expected { port: 3000 }, { url: 'http://localhost:3000/health' } or 'exit'" },
  )
  .describe('When it is ready. Default: when it listens, if it ever does.');

/** A text in place of a program is most likely meant as its `run`. */
function shapeOfProgram({ input }: { readonly input?: unknown }): string | undefined {
  return typeof input === 'string' ? `expected { run: ${show(input)} }` : undefined;
}

export const programConfig = z
  .strictObject(
    {
      run: z
        .string()
        .min(1)
        .describe('A file (./worker.ts), a command (npm start), or a stand-in (redis).'),
      runtime: z
        .literal('node', { error: "expected 'node', or no runtime for the simulated Node.js" })
        .optional()
        .describe(
          '`node`: the real executable runs it, with add-ons, threads and child processes.',
        ),
      server: z
        .literal(true)
        .optional()
        .describe('`run` names a module that says how to run an installed server.'),
      start: startConfig.optional(),
      under_test: z
        .union(
          [
            z.boolean(),
            z.strictObject({
              known: z
                .array(z.string().min(1))
                .describe(
                  'An exit whose cause or stack contains one of these texts is only listed.',
                ),
            }),
          ],
          { error: "expected true, or { known: ['a text of a known panic'] }" },
        )
        .optional()
        .describe('For a server or an executable: it must not crash, and must start again.'),
      cwd: z.string().min(1).optional().describe('The folder in which it runs.'),
      hosts: z
        .array(z.string().regex(HOST, { error: 'expected a host name, or localhost:5433:5432' }))
        .optional()
        .describe(
          'Other names of its machine. With `localhost`, others reach it on their loopback.',
        ),
      count: z.int().min(1).max(100).default(1).describe('How many nodes run it. Default 1.'),
      env: z
        .record(z.string(), word)
        .default({})
        .describe('Its environment variables. None are inherited from your machine.'),
      vary: z
        .record(z.string(), z.array(word).min(1))
        .optional()
        .describe("More variables, each with values of which the run's seed chooses one."),
      args: z.array(word).default([]).describe('Its arguments.'),
      options: z
        .record(z.string(), z.unknown())
        .default({})
        .describe('Options of a stand-in; a program of your own has `env` and `args`.'),
      next: z
        .array(z.string().regex(FILE_PATH, { error: 'expected a file: ./worker-2.ts' }))
        .default([])
        .describe('Later versions of the program: each `upgrade` starts the next one.'),
      ready: readiness.optional(),
      after: z
        .array(z.string().describe('The name of a program.'))
        .optional()
        .describe('It starts when these programs are ready.'),
      restart: restart
        .optional()
        .describe(
          'The delay after which a supervisor restarts it when it exits. Default: no restart.',
        ),
    },
    { error: shapeOfProgram },
  )
  .describe('A program, and how many nodes run it.');

export const programs = z
  .record(
    z.string().regex(NAME, {
      error: 'expected the name of a host: letters, digits, hyphens, dots and underscores',
    }),
    programConfig,
  )
  .describe(
    'Ordinary programs, by the names of their hosts: `worker` alone, worker-1 and worker-2 when ' +
      'there are two.',
  );

const composeFile = z.string().min(1);

export const composeConfig = z
  .union(
    [
      composeFile,
      z.strictObject({
        file: z
          .union([composeFile, z.array(composeFile).min(1)])
          .describe('One file, or several that are merged in this order.'),
        env_file: z.string().optional().describe('The variables for substitution. Default: .env.'),
        profiles: z.array(z.string()).optional().describe('The active profiles.'),
        without: z.array(z.string()).optional().describe('Services to leave out.'),
        executables: z
          .record(
            z.string(),
            z.string().regex(FILE_PATH, { error: 'expected the path of a file: ./bin/api' }),
          )
          .optional()
          .describe('By service, the Linux executable that runs in place of its image.'),
      }),
    ],
    { error: "expected './compose.yaml', or { file, env_file, profiles, without, executables }" },
  )
  .describe('A Compose file whose services fill `programs`.');

export const clientModule = z
  .string({ error: 'expected the name of a module that exports a function: ./client.ts' })
  .regex(MODULE_PATH, { error: 'expected a module beside the scenario: ./client.ts' })
  .describe('A module whose default export makes requests. Each client calls it again and again.');

export const setupCommand = z
  .string()
  .regex(new RegExp(String.raw`${FILE_PATH.source}|\S\s+\S`), {
    error: 'expected a file, ./seed.ts, or a command: npm run migrate',
  })
  .describe('A file or a command that runs once. Every run starts from the data that it leaves.');

export const clientCount = z.int().min(1).max(100).describe('How many clients run. Default 2.');

export const clientLoad = z
  .enum(['bursts', 'one-key', 'sparse'])
  .describe(
    'How the clients call: four times in a row, with the same picks, or after 10 s only every ' +
      '5 s. Default: twice a second.',
  );

export const clientCalls = z
  .record(
    z.string().describe('The host of a client.'),
    z.array(
      z.strictObject({
        at: pause.describe('When the call starts, counted from the start of the client.'),
        draws: z
          .int()
          .min(0)
          .describe('The position in the random numbers of the client, which decides its picks.'),
      }),
    ),
  )
  .describe('Written by a shrink: the only calls that these clients make.');

export const keptRequests = z
  .record(z.string().describe('The host of a program.'), z.array(z.string()))
  .describe('Written by a shrink: the only ids for which `isRemoved` is false on these hosts.');

export const SERVICE_CHECKS = ['no-exit', 'recovery', 'no-hang', 'graceful-shutdown'] as const;
export type ServiceCheck = (typeof SERVICE_CHECKS)[number];

export const serviceChecks = z
  .array(z.enum(SERVICE_CHECKS))
  .describe('Checks for HTTP services that must be tested. With a `client`, all are on anyway.');

export const rulesModule = z
  .string({ error: 'expected the name of a module that exports the rules: ./rules.ts' })
  .regex(MODULE_PATH, { error: 'expected a module beside the scenario: ./rules.ts' });

export type ComposeConfig = z.output<typeof composeConfig>;
export type ProgramConfig = z.output<typeof programConfig>;
export type ProgramsConfig = z.output<typeof programs>;

/** The names of all nodes, in the order in which the programs are written. */
export function hostNames(
  written: Readonly<Record<string, { readonly count?: number | undefined }>>,
): string[] {
  return Object.entries(written).flatMap(([name, { count = 1 }]) =>
    count === 1 ? [name] : Array.from({ length: count }, (_, i) => `${name}-${i + 1}`),
  );
}

/** Whether a `run` names a file. Otherwise it is a command or a stand-in. */
export const isFilePath = (run: string): boolean => FILE_PATH.test(run);

export const isCommand = (run: string): boolean => !isFilePath(run) && /\s/.test(run);

const ALWAYS_REAL = new Set(['etcd', 'mongodb', 'mysql', 'nats']);

/** Whether `run` is itself the executable of a server, and not a module or a ready-made one. */
export function isWrittenServer(config: Partial<ProgramConfig>): boolean {
  const { run = '', server, start, under_test: underTest = false } = config;
  return server !== true && (start !== undefined || (underTest !== false && isFilePath(run)));
}

/** Whether it is a server that runs on the model of Linux. */
export function isServer(config: Partial<ProgramConfig>): boolean {
  const { run = '', server, options } = config;
  const isChosen = (run === 'redis' || run === 'sentinel') && options?.['engine'] === 'server';
  return server === true || isChosen || ALWAYS_REAL.has(run) || isWrittenServer(config);
}

/** By its name alone, whether `run` is a file for the simulated Node.js. */
export const isJavaScript = (run: string): boolean => /\.[cm]?[jt]sx?$/.test(run);

/** Whether `--bin` can name another executable for it. */
export const takesBin = (config: ProgramConfig): boolean =>
  isServer(config) || (isFilePath(config.run) && !isJavaScript(config.run));
