/** Checks that the write after the faults succeeds. The check of the history covers its reads. */
import { runFact } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, World } from '../../../engine/index.ts';
import { formatDuration } from '../../../support/values/index.ts';
import { namingHalfOpen, recoveryUs } from '../../cluster/index.ts';
import type { Client } from './client.ts';
import { resumeWorkload, WorkloadDriver } from './driver.ts';
import { excusedFact } from './excuses.ts';
import { WRITES_RESUME } from './final-write.ts';

/** The clients that have tried in vain; none if the write has succeeded, or was not demanded. */
function refusedClients({ driver }: World): Client[] {
  if (!(driver instanceof WorkloadDriver) || driver.finalWrite?.status !== 'refused') return [];
  return driver.finalWrite.writers.map((index) => driver.clients[index] as Client);
}

/** Unless writes have worked, and a fault or a command has come, the adapter may be wrong. */
function isDatabaseAtFault(world: World): boolean {
  const driver = world.driver as WorkloadDriver;
  const hasCommands = driver.operations().length < driver.history().length;
  return driver.finalWrite?.hasWorked === true && (world.lastFault !== null || hasCommands);
}

class WriteCheck implements Monitor {
  judged = false;

  afterEvent(): null {
    return null;
  }

  atEnd(world: World): Finding | null {
    const { driver } = world;
    this.judged = driver instanceof WorkloadDriver && driver.finalWrite?.status === 'confirmed';
    const clients = refusedClients(world);
    if (clients.length === 0 || !isDatabaseAtFault(world)) return null;
    const waited = formatDuration(recoveryUs(world));
    return {
      message:
        `the nodes answer reads, but none accepts a write ${waited} after the last fault; ` +
        `if that is by design, add ${WRITES_RESUME} to \`skip\``,
      facts: clients.map(({ name, host, lastError }) => ({
        text: `${name} → ${host}: ${lastError}`,
        node: host,
      })),
      witness: 'no write',
    };
  }

  tallied(world: World): RunFact[] {
    const { driver } = world;
    if (driver instanceof WorkloadDriver && driver.finalWrite?.status === 'excused')
      return [excusedFact(WRITES_RESUME)];
    const [client] = refusedClients(world);
    if (client === undefined || isDatabaseAtFault(world)) return [];
    const why = `every write through ${client.host} failed with ${client.lastError}`;
    return [runFact('reads-unfinished', `they wait for one write after the faults, but ${why}`)];
  }

  fork(): WriteCheck {
    return Object.assign(new WriteCheck(), this);
  }
}

export const writesResume: Invariant = namingHalfOpen(
  {
    id: WRITES_RESUME,
    title: 'some node accepts a write once the faults are over',
    source: 'the workload',
    extendsRun: true,
    create: () => new WriteCheck(),
  },
  resumeWorkload,
);
