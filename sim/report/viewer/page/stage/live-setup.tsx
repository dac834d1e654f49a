/** The setup of a live cluster: its protocol, its size, and the rule that is switched off. */
import { liveProtocols, type LiveProtocol } from '../../model/scene.ts';
import { Keyed } from './action-bar.tsx';
import { begin, breakable, isSearching, remark, setup, showMe } from './live-state.ts';

const NAMES: Readonly<Record<LiveProtocol, string>> = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  pbft: 'PBFT',
};
const SIZES = [3, 4, 5, 6, 7];

/** PBFT tolerates one Byzantine node from four nodes on. */
export const usualSize = (protocol: LiveProtocol): number => (protocol === 'pbft' ? 4 : 5);

export function LiveSetup() {
  const { protocol, nodes, mutant, hasClient } = setup.value;
  const leastFor = (id: string | null) =>
    breakable.value.find((one) => one.id === id)?.minNodes ?? 0;
  const chooseProtocol = (name: LiveProtocol) =>
    void begin({ protocol: name, nodes: usualSize(name), mutant: null });
  const chooseRule = (id: string) =>
    void begin({ mutant: id === '' ? null : id, nodes: Math.max(nodes, leastFor(id)) });
  const stop = () => void ([isSearching.value, remark.value] = [false, '']);
  return (
    <>
      <h1 class="sr">A live cluster</h1>
      <select
        aria-label="protocol"
        value={protocol}
        onChange={({ currentTarget }) => chooseProtocol(currentTarget.value as LiveProtocol)}
      >
        {liveProtocols.map((name) => (
          <option key={name} value={name}>
            {NAMES[name]}
          </option>
        ))}
      </select>
      <select
        aria-label="nodes"
        value={nodes}
        onChange={({ currentTarget }) => void begin({ nodes: Number(currentTarget.value) })}
      >
        {SIZES.filter((size) => size >= leastFor(mutant)).map((size) => (
          <option key={size} value={size}>
            {size} nodes
          </option>
        ))}
      </select>
      <label>
        <input
          type="checkbox"
          checked={hasClient}
          onChange={() => void begin({ hasClient: !hasClient })}
        />{' '}
        a client
      </label>
      <select
        class="rule"
        aria-label="break it"
        value={mutant ?? ''}
        onChange={({ currentTarget }) => chooseRule(currentTarget.value)}
      >
        <option value="">Break it: switch off a rule …</option>
        {breakable.value.map(({ id, description }) => (
          <option key={id} value={id}>
            {description}
          </option>
        ))}
      </select>
      <Keyed keyName="f" run={isSearching.value ? stop : showMe} isOff={mutant === null}>
        {isSearching.value ? 'stop' : 'show me'}
      </Keyed>
    </>
  );
}
