/** Connects to one member of the cluster with the etcd3 package. */
import { Etcd3, type IOptions } from 'etcd3';

type Policy = NonNullable<NonNullable<IOptions['faultHandling']>['global']>;

/** By default etcd3 repeats a failed request, so one write could take effect twice. */
const once = { execute: (call: () => unknown) => call() } as unknown as Policy;

const members = new Map<string, Etcd3>();

export function member(host: string): Etcd3 {
  const etcd =
    members.get(host) ??
    new Etcd3({
      hosts: `http://${host}:2379`,
      faultHandling: { global: once, host: () => once },
      defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + 800 }),
    });
  members.set(host, etcd);
  return etcd;
}
