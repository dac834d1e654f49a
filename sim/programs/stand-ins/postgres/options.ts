/** The options of the Postgres server. */
import { z } from 'zod';
import { whyRefused } from './settings.ts';

const name = z.string().regex(/^[^\0]{1,63}$/, 'a name of 1 to 63 characters');

/** A script for psql, as sim/programs/compose reads it. */
const initScript = z.strictObject({
  file: z.string(),
  user: z.string().optional(),
  database: z.string().optional(),
  variables: z.record(z.string(), z.string()),
  /** `command` is a backslash command that ends `sql`. `copied` is the input of a COPY. */
  statements: z.array(
    z.strictObject({
      place: z.string(),
      sql: z.string(),
      command: z.string().optional(),
      copied: z.string().optional(),
    }),
  ),
  /** The script as one query, for PGlite. Null if it needs the real server. */
  joined: z.string().nullable(),
});
export type InitScript = z.output<typeof initScript>;

export const postgresOptions = z.strictObject({
  port: z.int().min(1).max(65_535).default(5432).describe('The port to listen on.'),
  directory: z.string().default('data').describe('The folder for committed data.'),
  schema: z.string().default('').describe('SQL that runs once, when the database is new.'),
  user: name.optional().describe('The superuser who owns the schema; postgres by default.'),
  database: name
    .optional()
    .describe('The database with the schema. By default the first name that a program uses.'),
  init: z.array(initScript).optional().describe('The scripts of a Compose file or start command.'),
  engine: z
    .enum(['server', 'pglite'])
    .optional()
    .describe('The engine to use. By default the real server if one is installed, else PGlite.'),
  bin: z.string().optional().describe('The folder with the programs `postgres` and `initdb`.'),
  extensions: z
    .array(name)
    .optional()
    .describe('Extensions that are created before `schema` runs.'),
  databases: z
    .array(name)
    .optional()
    .describe('Separate databases, each with the schema. Other names share one database.'),
  settings: z
    .record(
      z.string(),
      z.union([z.string(), z.number(), z.boolean()], {
        error: 'expected text, a number, true or false',
      }),
    )
    .superRefine((settings, context) => {
      for (const key of Object.keys(settings)) {
        const why = whyRefused(key);
        if (why === null) continue;
        const message = `"${key}" is not a setting that can be changed here: ${why}`;
        context.addIssue({ code: 'custom', path: [key], message });
      }
    })
    .optional()
    .describe('Settings of the server, as in postgresql.conf.'),
  replica_of: z
    .string()
    .optional()
    .describe('The host of the primary. Replication is asynchronous.'),
  promote_after_ms: z
    .int()
    .min(100)
    .max(3_600_000)
    .optional()
    .describe('A replica takes over when its primary has been silent this long; 1000 by default.'),
});

export type PostgresOptions = z.input<typeof postgresOptions>;
/** The options with their defaults, as the program receives them. */
export type PostgresSettings = z.output<typeof postgresOptions>;
