/** The names and addresses of the nodes, and the ports that are forwarded from `localhost`. */
import type { NodeId } from '../../../engine/index.ts';
import { hostNames, type ProgramConfig, type ProgramsConfig } from '../../../scenario/index.ts';
import type { Forwarded, Hosts } from '../../machine/index.ts';
import { standIns } from '../../stand-ins/index.ts';

/** 10.0.0.1 is the first node. */
export function hostsOf(ids: readonly NodeId[]): Hosts {
  const addresses = ids.map((_, i) => `10.0.${Math.floor(i / 250)}.${(i % 250) + 1}`);
  const names = ids.map((id) => id.toLowerCase());
  return {
    address: (name) => addresses[names.indexOf(name)] ?? null,
    node: (address) => ids[addresses.indexOf(address)] ?? null,
  };
}

/** Equal clusters get the same object, by which the start of a real server is found again. */
const known = new Map<string, Hosts>();

/** The hosts as the program `self` sees them. In a container, `localhost` is forwarded nowhere. */
export function hostsFor(self: string, programs: ProgramsConfig, isContainer: boolean): Hosts {
  const shared = new Map<string, NodeId[]>();
  // Port 0 stands for every port.
  const forwarded = new Map<number, Forwarded>();
  for (const [name, config] of Object.entries(programs)) {
    const ids = hostNames({ [name]: config });
    for (const host of new Set([name, ...(config.hosts ?? [])].map((one) => one.toLowerCase()))) {
      const [alias = '', from, to] = host.split(':');
      if (alias !== 'localhost') shared.set(alias, [...(shared.get(alias) ?? []), ...ids]);
      if (alias !== 'localhost' || name === self || isContainer) continue;
      const ports = portsOf(config);
      const isLocal = from === undefined && !Object.hasOwn(standIns, config.run);
      for (const port of from === undefined ? ports : [Number(from)]) {
        const target = Number(to ?? (ports.includes(port) ? port : ports[0] || port));
        if (!forwarded.has(port))
          forwarded.set(port, { node: ids[0] as NodeId, port: target, isLocal });
      }
    }
  }
  const key = JSON.stringify([hostNames(programs), [...shared], [...forwarded]]);
  const hosts: Hosts = known.get(key) ?? {
    ...hostsOf(hostNames(programs)),
    nodesNamed: (name) => shared.get(name) ?? [],
    forward(port) {
      const found = forwarded.get(port) ?? forwarded.get(0);
      return found === undefined ? null : { ...found, port: found.port || port };
    },
  };
  known.set(key, hosts);
  return hosts;
}

/** Where a program is known to listen; `[0]` if that is unknown. */
function portsOf({ run, options, ready }: ProgramConfig): number[] {
  const schema = Object.hasOwn(standIns, run) ? standIns[run as keyof typeof standIns] : null;
  const settings: Record<string, unknown> = schema?.safeParse(options).data ?? {};
  const own = typeof ready === 'object' && ('port' in ready ? ready.port : new URL(ready.url).port);
  const ports = [settings['port'], settings['tls_port'], own].flat().map(Number).filter(Boolean);
  return ports.length > 0 ? ports : [0];
}
