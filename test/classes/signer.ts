/** A class whose n1 sends signed claims, and the scenarios that lie about them. */

/** `seal` is what a claim holds of its signature. `check` says whether a receiver takes it. */
export function claiming(seal: string, check: string): string {
  return `export default (host) => {
    const decisions = [0];
    let number = 0;
    function claim() {
      const signature = host.sign(++number);
      host.send('n2', { type: 'Claim', number, note: 'a', seal: ${seal} });
    }
    if (host.id === 'n1') setInterval(claim, 10);
    return {
      receive(from, { number, note, seal }) {
        if (!(${check}) || decisions.length > 1) return;
        decisions.push(note.length);
        host.disk.writeSync(decisions);
      },
      observe: () => ({ decisions }),
    };
  };`;
}

export const VERIFIES = 'host.verify(seal, number)';

const LYING = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n1'] } };

export const ALWAYS_LYING = {
  ...LYING,
  duration: '2s',
  faults: [{ at: '0ms', byzantine: 'n1', behaviours: ['flood'], probability: 1 }],
};

/** The first claim is replaced by one with these fields, and the lie has these marks. */
export function withLie(fields: object, marks: object): object {
  const instead = { type: 'Claim', number: 1, ...fields };
  const lie = { message: 'n2<-n1 Claim', instead, ...marks };
  return {
    ...LYING,
    duration: '100ms',
    schedule: ['fire n1 claim', { lie }, 'deliver n2<-n1 Claim'],
  };
}

export const BAD_SEAL = { note: 'a', seal: { signer: 'n3', tag: 0 } };
