/** Which options a Postgres server takes. */
import { z } from 'zod';

export const postgresOptions = z.strictObject({
  port: z.int().min(1).max(65_535).default(5432).describe('Where it listens.'),
  directory: z.string().default('data').describe('Where it keeps what was committed.'),
  schema: z.string().default('').describe('SQL that runs once, when the database is new.'),
});

export type PostgresOptions = z.input<typeof postgresOptions>;
/** What the program is given. */
export type PostgresSettings = z.output<typeof postgresOptions>;
