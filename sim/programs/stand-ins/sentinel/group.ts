/** A Sentinel's persistent state: the primary, its replicas, the other Sentinels and the epochs. */
import { join } from 'node:path';
import { readIfPresent, replaceFile } from '../durable.ts';
import { formatAddress, type Address } from '../redis/settings.ts';
import { Instance, type Watcher } from './instance.ts';
import type { SentinelSettings } from './options.ts';

export interface Saved {
  readonly id: string;
  readonly epoch: number;
  readonly configEpoch: number;
  readonly vote: Instance['vote'];
  readonly primary: Address;
  readonly replicas: readonly Address[];
  readonly sentinels: readonly (Address & { readonly id: string })[];
}

const pathOf = ({ directory }: SentinelSettings) => join(directory, 'schism-sentinel.json');

export function readSaved(settings: SentinelSettings): Saved | undefined {
  const bytes = readIfPresent(pathOf(settings));
  return bytes && (JSON.parse(bytes.toString()) as Saved);
}

export class Group implements Watcher {
  readonly settings: SentinelSettings;
  /** Counted in ticks, so that a pause or a clock jump does not look like a silent server. */
  now = 0;
  readonly id: string;
  /** The highest epoch that it has seen, and the epoch of the failover that chose the primary. */
  epoch: number;
  configEpoch: number;
  vote: Instance['vote'];
  primary: Instance;
  replicas: Instance[];
  sentinels: Instance[];
  /** Enough Sentinels agree that the primary is down. */
  isPrimaryDown = false;
  private readonly publish: (channel: string, message: string) => void;

  constructor(settings: SentinelSettings, saved: Saved, publish: Group['publish']) {
    this.settings = settings;
    this.publish = publish;
    this.id = saved.id;
    this.epoch = saved.epoch;
    this.configEpoch = saved.configEpoch;
    this.vote = saved.vote;
    this.primary = new Instance(this, saved.primary, false);
    this.replicas = saved.replicas.map((address) => new Instance(this, address, false));
    this.sentinels = saved.sentinels.map(({ id, ...address }) =>
      Object.assign(new Instance(this, address, true), { id }),
    );
  }

  get all(): Instance[] {
    return [this.primary, ...this.replicas, ...this.sentinels];
  }

  get majority(): number {
    return Math.floor((this.sentinels.length + 1) / 2) + 1;
  }

  get quorum(): number {
    return this.settings.quorum ?? this.majority;
  }

  /** If saving fails, the Sentinel exits, because it could otherwise vote twice in an epoch. */
  save(): void {
    const { id, epoch, configEpoch, vote } = this;
    const address = ({ host, port }: Address): Address => ({ host, port });
    const saved: Saved = {
      id,
      epoch,
      configEpoch,
      vote,
      primary: address(this.primary),
      replicas: this.replicas.map(address),
      sentinels: this.sentinels.map((one) => ({ id: one.id, ...address(one) })),
    };
    replaceFile(pathOf(this.settings), JSON.stringify(saved));
  }

  /** Publishes an event to clients, in the format of Redis. */
  announce(event: string, about: Instance | string, more = ''): void {
    const message = `${typeof about === 'string' ? about : this.describe(about)}${more}`;
    this.publish(event, message);
  }

  private describe(one: Instance): string {
    const primary = `${this.settings.name} ${this.primary.host} ${this.primary.port}`;
    if (one === this.primary) return `master ${primary}`;
    const who = one.isSentinel ? `sentinel ${one.id}` : `slave ${formatAddress(one)}`;
    return `${who} ${one.host} ${one.port} @ ${primary}`;
  }

  raiseEpoch(epoch: number): void {
    if (epoch <= this.epoch) return;
    this.epoch = epoch;
    this.save();
    this.announce('+new-epoch', String(epoch));
  }

  /** The old primary counts as a replica from now on. */
  switchTo(address: Address, configEpoch: number): void {
    const { primary: old, replicas, settings } = this;
    this.primary = replicas.find((one) => one.isAt(address)) ?? new Instance(this, address, false);
    this.replicas = [...replicas.filter((one) => one !== this.primary), old];
    this.configEpoch = configEpoch;
    this.isPrimaryDown = false;
    for (const one of this.all) {
      one.roleAt = this.now;
      one.opinion = undefined;
      one.sentAt.hello = -Infinity;
    }
    this.save();
    const change = `${old.host} ${old.port} ${address.host} ${address.port}`;
    this.announce('+switch-master', `${settings.name} ${change}`);
    for (const replica of this.replicas) this.announce('+slave', replica);
  }

  hello(ownHost: string): string {
    const { settings, id, epoch, primary, configEpoch } = this;
    const own = [ownHost, settings.port, id, epoch];
    return [...own, settings.name, primary.host, primary.port, configEpoch].join();
  }

  onHello(message: string): void {
    const match = /^([^,]+),(\d+),(\w+),(\d+),([^,]+),([^,]+),(\d+),(\d+)$/.exec(message);
    const [, host = '', port, id = '', epoch, name, primaryHost = '', primaryPort, configEpoch] =
      match ?? [];
    if (name !== this.settings.name || id === this.id) return;
    const sender = this.addSentinel(id, { host, port: Number(port) });
    this.raiseEpoch(Number(epoch));
    if (Number(configEpoch) <= this.configEpoch) return;
    const primary = { host: primaryHost, port: Number(primaryPort) };
    if (this.primary.isAt(primary)) {
      this.configEpoch = Number(configEpoch);
      this.save();
      return;
    }
    this.announce('+config-update-from', sender);
    this.switchTo(primary, Number(configEpoch));
  }

  /** A Sentinel that has lost its disk comes back with a new id, and replaces its old entry. */
  private addSentinel(id: string, address: Address): Instance {
    const known = this.sentinels.find((one) => one.id === id && one.isAt(address));
    if (known !== undefined) return known;
    const stale = this.sentinels.filter((one) => one.id === id || one.isAt(address));
    for (const one of stale) one.close();
    const met = Object.assign(new Instance(this, address, true), { id });
    this.sentinels = [...this.sentinels.filter((one) => !stale.includes(one)), met];
    this.save();
    this.announce('+sentinel', met);
    return met;
  }

  onInfo(instance: Instance): void {
    if (instance !== this.primary) return;
    for (const [name, value] of instance.info) {
      const [, host, port] = /^ip=([^,]+),port=(\d+)/.exec(value) ?? [];
      if (!/^slave\d+$/.test(name) || host === undefined) continue;
      const address = { host, port: Number(port) };
      if (this.all.some((one) => one.isAt(address))) continue;
      const replica = new Instance(this, address, false);
      this.replicas.push(replica);
      this.save();
      this.announce('+slave', replica);
    }
  }
}
