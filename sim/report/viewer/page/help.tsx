/** The keys and the shapes, in a dialog. */
import { useLayoutEffect, useRef } from 'preact/hooks';
import { queryHelp } from '../model/query/grammar.ts';
import { isHelpOpen } from './app-state.ts';
import { keys } from './keys.ts';

export function Help() {
  const dialog = useRef<HTMLDialogElement>(null);
  const isOpen = isHelpOpen.value;
  useLayoutEffect(() => {
    if (isOpen) dialog.current?.showModal();
    else dialog.current?.close();
  }, [isOpen]);
  return (
    <dialog ref={dialog} aria-labelledby="help-title" onClose={() => (isHelpOpen.value = false)}>
      <h2 id="help-title">Keys</h2>
      <dl class="keys">
        {keys.map(({ keys: names, what }) => (
          <div key={what}>
            <dt>
              {names.map((name) => (
                <kbd key={name}>{name === ' ' ? 'space' : name}</kbd>
              ))}
            </dt>
            <dd>{what}</dd>
          </div>
        ))}
      </dl>
      <h2>Shapes</h2>
      <p>
        ● a message · ◇ a timer · ◆ a client operation · ▬ a disk · ■ a fault · ★ a new leader · ▲ a
        violation · ✕ lost · a thick lane is a leader, a dotted one is down, a dashed one is paused
      </p>
      <h2>Filter and until</h2>
      <p>
        Type any text of a row, or terms that must all hold. A field with a node's name is of that
        node's state after the event.
      </p>
      <p>
        <code>{queryHelp}</code>
      </p>
      <form method="dialog">
        <button type="submit" class="primary">
          close
        </button>
      </form>
    </dialog>
  );
}
