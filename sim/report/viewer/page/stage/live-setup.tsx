/** The setup of a live cluster: its protocol, its size, and the rule that is switched off. */
import { isPaperProtocol, protocolNames, usualSetup } from '../../live/protocols.ts';
import { liveProtocols } from '../../model/scene.ts';
import { source } from '../app-state.ts';
import { CourseLinks } from '../course-links.tsx';
import { Keyed } from './action-bar.tsx';
import { showMe } from './explain.ts';
import { breakable, changeSetup, isSearching, remark, setup } from './live-state.ts';

const SIZES = [3, 4, 5, 6, 7];

export function LiveSetup() {
  const { protocol, nodes, mutant, hasClient } = setup.value;
  const leastFor = (id: string | null) =>
    breakable.value.find((one) => one.id === id)?.minNodes ?? 0;
  const protocols = new Set([...liveProtocols, source.value.live ?? protocol]);
  const chooseProtocol = (name: string) => changeSetup({ ...usualSetup(name), hasClient });
  const chooseRule = (id: string) =>
    changeSetup({ mutant: id === '' ? null : id, nodes: Math.max(nodes, leastFor(id)) });
  const stop = () => void ([isSearching.value, remark.value] = [false, '']);
  return (
    <>
      <CourseLinks />
      <h1 class="sr">A live cluster</h1>
      <select
        aria-label="protocol"
        value={protocol}
        onChange={({ currentTarget }) => chooseProtocol(currentTarget.value)}
      >
        {[...protocols].map((name) => (
          <option key={name} value={name}>
            {isPaperProtocol(name) ? protocolNames[name] : name.slice(name.lastIndexOf('/') + 1)}
          </option>
        ))}
      </select>
      <select
        aria-label="nodes"
        value={nodes}
        onChange={({ currentTarget }) => changeSetup({ nodes: Number(currentTarget.value) })}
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
          onChange={() => changeSetup({ hasClient: !hasClient })}
        />{' '}
        a client
      </label>
      {breakable.value.length > 0 && (
        <>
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
      )}
    </>
  );
}
