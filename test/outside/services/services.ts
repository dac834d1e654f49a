/** Installs, builds and fixes the services in `project/`, for the tests and the benchmark. */
import { exec } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { copyLock } from '../locked.ts';

export type Service = 'shop' | 'billing' | 'notes';

type Edit = readonly [file: string, before: string | RegExp, after: string];

const fixes: Readonly<Record<Service, readonly Edit[]>> = {
  shop: [
    [
      'src/server.ts',
      /const { stock } =[^]*stock - 1 } }\);/,
      `const where = { id, stock: { gt: 0 } };
      const { count } = await tx.product.updateMany({ where, data: { stock: { decrement: 1 } } });
      if (count === 0) return undefined;`,
    ],
  ],
  billing: [
    ['src/migrations/1700000000000-init.ts', 'order_id integer', 'order_id integer unique'],
    [
      'src/invoices.processor.ts',
      'insert({ orderId: order.id })',
      "upsert({ orderId: order.id }, ['orderId'])",
    ],
  ],
  notes: [
    [
      'lib/db.js',
      "pg.Client(options).on('error', console.error).connect()",
      "pg.Pool(options).on('error', console.error)",
    ],
  ],
};

/** Puts the bug of a service behind a login. The benchmarks use the services without one. */
const logins: Readonly<Record<Service, readonly Edit[]>> = {
  shop: [
    [
      'src/server.ts',
      "app.get('/products'",
      `const tokens = new Set<string | undefined>();
      app.post('/signup', (_request, response) => {
        const token = crypto.randomUUID();
        tokens.add('Bearer ' + token);
        response.status(201).json({ token });
      });
      app.use(({ headers }, response, next) =>
        tokens.has(headers.authorization) ? next() : response.sendStatus(401));
      app.post('/products', async ({ body: { name: id, stock } }, response) => {
        response.status(201).json(await prisma.product.create({ data: { id, stock } }));
      });
      $&`,
    ],
  ],
  billing: [
    ['src/orders.controller.ts', 'Body, Controller,', '$& Headers, UnauthorizedException,'],
    [
      'src/orders.controller.ts',
      /@Post\(\)\s+async create\(.*/,
      `@Post('signup')
      signUp() {
        return { access_token: 'for-customers' };
      }
      @Post()
      async create(@Body() { email }: NewOrder, @Headers('authorization') sent: string) {
        if (sent !== 'Bearer for-customers') throw new UnauthorizedException();`,
    ],
  ],
  notes: [
    [
      'app/page.js',
      'export default async function Page() {',
      `import { cookies } from 'next/headers';
      $&
        if (!(await cookies()).has('session')) return <p>Sign up first</p>;`,
    ],
    [
      'app/api/signup/route.js',
      '',
      `export const POST = () =>
        Response.json({}, { headers: { 'set-cookie': 'session=1; Path=/' } });`,
    ],
  ],
};

/** Keeps the builds offline. `prisma generate` does not need the engine that it would download. */
export const offline: Readonly<Record<string, string>> = {
  CHECKPOINT_DISABLE: '1',
  NEXT_TELEMETRY_DISABLED: '1',
  PRISMA_SCHEMA_ENGINE_BINARY: '/bin/false',
};

async function run(command: string, cwd: string): Promise<void> {
  await promisify(exec)(command, { cwd, env: { ...process.env, ...offline } });
}

/** Installs these services' packages by the framework tests' lockfile, and the tarball if any. */
export async function install(
  folder: string,
  tarball: string | null,
  services: readonly Service[],
): Promise<void> {
  const dependencies: Record<string, string> = {};
  for (const service of services) {
    const text = readFileSync(
      join(import.meta.dirname, 'project', service, 'package.json'),
      'utf8',
    );
    Object.assign(dependencies, (JSON.parse(text) as { dependencies: object }).dependencies);
  }
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ dependencies }));
  copyLock(join(import.meta.dirname, '../frameworks/project'), folder);
  const flags = '--legacy-peer-deps --ignore-scripts --no-audit --no-fund --prefer-offline';
  await run(`npm install ${flags} ${tarball === null ? '' : `"${tarball}"`}`, folder);
}

/** Replaces everything in the folder, except for `node_modules`, with the files of a service. */
export function copyService(folder: string, service: Service): void {
  for (const name of readdirSync(folder)) {
    if (name !== 'node_modules') rmSync(join(folder, name), { recursive: true });
  }
  cpSync(join(import.meta.dirname, 'project', service), folder, { recursive: true });
}

export function build(folder: string): Promise<void> {
  return run('npm run build', folder);
}

export const fix = (folder: string, service: Service): void => apply(folder, fixes[service]);
export const addLogin = (folder: string, service: Service): void => apply(folder, logins[service]);

/** An edit that replaces nothing makes a new file. */
function apply(folder: string, edits: readonly Edit[]): void {
  for (const [file, before, after] of edits) {
    const path = join(folder, file);
    const text = before === '' ? '' : readFileSync(path, 'utf8');
    const changed = text.replace(before, after);
    if (changed === text) throw new Error(`an edit does not apply to ${file}`);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, changed);
  }
}
