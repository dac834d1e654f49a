/** A row of tabs, which the arrow keys walk along. */

interface Props<Name> {
  readonly label: string;
  readonly names: readonly Name[];
  readonly shown: Name | undefined;
  readonly choose: (name: Name) => void;
}

export function Tabs<Name extends string>({ label, names, shown, choose }: Props<Name>) {
  const idOf = (name: string): string => `tab-${name.replace(' ', '-')}`;
  const onArrow = ({ key }: KeyboardEvent, from: number): void => {
    if (key !== 'ArrowRight' && key !== 'ArrowLeft') return;
    const next = names.at((from + (key === 'ArrowRight' ? 1 : -1)) % names.length) as Name;
    choose(next);
    document.getElementById(idOf(next))?.focus();
  };
  return (
    <div role="tablist" aria-label={label}>
      {names.map((name, i) => (
        <button
          key={name}
          type="button"
          role="tab"
          id={idOf(name)}
          aria-selected={shown === name}
          tabIndex={(shown ?? names[0]) === name ? 0 : -1}
          onClick={() => choose(name)}
          onKeyDown={(event) => onArrow(event, i)}
        >
          {name}
        </button>
      ))}
    </div>
  );
}
