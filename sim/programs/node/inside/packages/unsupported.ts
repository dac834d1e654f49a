/** Packages that cannot work in a simulation, and what the user can do about each. */
import { USE_REAL_NODE } from '../modules/refusals.ts';
import { refusal } from '../refusal.ts';

const ONLY_POSTGRES = 'run the service on Postgres if its ORM allows that';
const NO_BROKER = 'turn this part off by the configuration, or put a program in its place';

const drivers: readonly (readonly [service: string, remedy: string, packages: string])[] = [
  ['SQL Server', ONLY_POSTGRES, 'tedious mssql'],
  ['RabbitMQ', NO_BROKER, 'amqplib amqp-connection-manager rabbitmq-client'],
  ['Kafka', NO_BROKER, 'kafkajs @platformatic/kafka node-rdkafka @confluentinc/kafka-javascript'],
];

const driverProblems = new Map(
  drivers.flatMap(([service, remedy, packages]) =>
    packages
      .split(' ')
      .map((name) => [name, `${name} needs ${service}, which is not supported: ${remedy}`]),
  ),
);

/** Returns undefined unless the package is the driver of an unsupported service. */
export const driverProblem = (name: string | null): string | undefined =>
  driverProblems.get(name ?? '');

/** A program may load it, but cannot use it: its stubs need a hook into the loader. */
export function createProxyquire(): unknown {
  function proxyquire(): never {
    throw refusal(
      'proxyquire needs hooks into the loader, which are not simulated: ' +
        `put the stub into require.cache, or ${USE_REAL_NODE}`,
    );
  }
  const settings = ['callThru', 'noCallThru', 'preserveCache', 'noPreserveCache'];
  const setters = Object.fromEntries(settings.map((name) => [name, () => proxyquire]));
  return Object.assign(proxyquire, { load: proxyquire }, setters);
}

export function addOnProblem(name: string): string {
  const isPrisma = /^@prisma\/client|^\.prisma/.test(name);
  const what = isPrisma ? "Prisma's query engine" : name;
  const remedy = isPrisma ? `${USE_REAL_NODE}, or use Prisma 7` : USE_REAL_NODE;
  return (
    driverProblem(name) ??
    `${what} is a native add-on, which cannot run in the simulated Node.js: ${remedy}`
  );
}
