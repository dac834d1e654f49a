/** A pass of `schism try` needs more than a health check, and more than refusals. */
import { expect, test } from 'vitest';
import { shallowReason, type Attempt } from '../../sim/frontends/try/reached.ts';
import { postgresWrites } from '../../sim/frontends/try/writes.ts';

const health: Attempt = { operation: 'GET /health', status: 200, source: 'health' };
const got = (operation: string, status: number, source: Attempt['source'] = 'document') => ({
  operation,
  status,
  source,
});

test.each<[string | undefined, Attempt[]]>([
  [undefined, []],
  ['only-health-check', [got('POST /a', 422), got('GET /a/{id}', 404)]],
  ['only-health-check', [got('GET /a', 404, 'url')]],
  [undefined, [got('POST /a', 422), got('POST /a', 201)]],
  ['behind-login', [got('POST /signup', 201), got('POST /a', 401)]],
  [undefined, [got('POST /signup', 201), got('POST /login', 401)]],
  [undefined, [got('GET /b', 200, 'url'), got('GET /a', 403)]],
  ['no-write-succeeded', [got('GET /b', 200, 'url'), got('POST /a', 403)]],
  ['no-write-succeeded', [got('POST /join', 201, 'login'), got('GET /a', 200), got('PUT /a', 422)]],
  ['no-write-succeeded', [got('POST /login', 200, 'url'), got('POST /a', 422)]],
  [undefined, [got('POST /login', 200, 'login'), got('GET /a', 200)]],
  [undefined, [got('POST /authors', 201), got('POST /books', 422)]],
])('%s: %j', (code, attempts) => expect(shallowReason([health, ...attempts])?.code).toBe(code));

test.each([
  [
    'INSERT INTO "public"."User" (a) VALUES (1) ON CONFLICT DO UPDATE SET a = 1',
    'INSERT 0 1',
    'User',
  ],
  ['with j as (select 1 from a for update skip locked) update jobs set b = 1', 'UPDATE 2', 'jobs'],
  ['delete from a', 'DELETE 0', undefined],
])('the table that %s writes', (text, tag, table) =>
  expect(postgresWrites(text, tag)[0]?.table).toBe(table),
);
