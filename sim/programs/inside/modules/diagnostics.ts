/** node:diagnostics_channel. Channels serve the whole process: a program hears only itself. */
import channels, { type ChannelListener } from 'node:diagnostics_channel';
import { running, turn } from '../../turn.ts';

const filters = new WeakMap<ChannelListener, ChannelListener>();

export const diagnosticsModule = {
  ...channels,
  subscribe(name: string, listener: ChannelListener): void {
    const it = running();
    const own: ChannelListener = (...given) => {
      if (turn.current === it) listener(...given);
    };
    const filter = filters.get(listener) ?? own;
    filters.set(listener, filter);
    channels.subscribe(name, filter);
    it.own.changes++;
    it.own.releases.push(() => channels.unsubscribe(name, filter));
  },
  unsubscribe: (name: string, listener: ChannelListener): boolean =>
    channels.unsubscribe(name, filters.get(listener) ?? listener),
};
