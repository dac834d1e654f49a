/** A class with `decisions`: n1 orders the commands, and sends its list once a second. */
export const sequencer = `
  export const defaultOptions = { flaw: 'none', most: 1000 };
  export default (host) => {
    const { flaw, most } = host.options;
    const decisions = host.disk.read() ?? [];
    const save = () => host.disk.writeSync(decisions);
    function tell(from) {
      const peers = host.peers.filter((to) => flaw !== 'forgets-n3' || to !== 'n3');
      const message = { type: 'Decided', from, values: decisions.slice(from) };
      for (const to of peers) host.send(to, message);
    }
    if (host.id === 'n1' && flaw !== 'sends-once') setInterval(() => tell(0), 1000);
    return {
      submit({ key, value }) {
        if (host.id !== 'n1' || flaw === 'idle' || decisions.length >= most) return;
        decisions.push(value);
        save();
        tell(decisions.length - 1);
      },
      receive(_sender, { from, values }) {
        while (decisions.length < from) decisions.push(null);
        decisions.splice(from, values.length, ...values);
        save();
      },
      observe: () => ({ decisions }),
    };
  };`;

/** It decides only with all nodes, and observes them as its voters. */
export const needingAll = `
  export default (host) => {
    let decisions = host.disk.read() ?? [];
    const heard = new Set();
    const keep = (all) => host.disk.writeSync((decisions = all));
    setInterval(() => host.peers.forEach((to) => host.send(to, { type: 'Beat', decisions })), 500);
    return {
      submit({ value }) {
        if (host.id !== 'n1' || heard.size < host.peers.length) return;
        heard.clear();
        keep([...decisions, value]);
      },
      receive(from, message) {
        heard.add(from);
        if (message.decisions.length > decisions.length) keep(message.decisions);
      },
      observe: () => ({ decisions, electorates: [host.nodes] }),
    };
  };`;

/** It puts off the commands of a check for longer than any check waits. */
export const waitingForHours = sequencer.replace(
  'submit({ key, value }) {',
  "$& if (key === 'progress') return void setTimeout(() => {}, 36_000_000);",
);
