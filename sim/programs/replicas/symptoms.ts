/** Compares the replicas with each other, and with the edits that may not be lost. */
import { HALF_OPEN } from '../../scenario/index.ts';
import { editsIn, type Edit, type Entry } from './journal.ts';

/** What a replica shows now. */
export interface View {
  readonly host: string;
  readonly session: number;
  /** Null if it is not open, or cannot be read. */
  readonly elements: readonly string[] | null;
  /** A call that has not returned, or has thrown. */
  readonly blockedBy: Entry | null;
  /** The other end of a connection that it holds, and on which nothing will ever arrive. */
  readonly deadPeer: string | null;
}

/** `host` shows the symptom. */
export type Symptom = { readonly host: string } & (
  | { readonly key: 'duplicate'; readonly element: string }
  | { readonly key: 'lost' | 'returned after its removal'; readonly edit: Edit }
  /** `other` has the edit. */
  | { readonly key: 'does not arrive'; readonly edit: Edit; readonly other: string }
  | {
      readonly key: 'diverged';
      readonly element: string;
      /** It lacks the element, or has it after `later`. Null if no replica has added it. */
      readonly other: string | null;
      readonly later?: string;
    }
  | { readonly key: 'never opens'; readonly call: Entry | null }
  | { readonly key: 'never saves'; readonly call: Entry; readonly edit: Edit | undefined }
  | { readonly key: typeof HALF_OPEN; readonly peer: string; readonly effect: Symptom }
);

/** Losses come first, and what may only be their consequence last. */
const ORDER: readonly Symptom['key'][] = [
  'lost',
  'duplicate',
  'returned after its removal',
  'does not arrive',
  'diverged',
  'never opens',
  'never saves',
  HALF_OPEN,
];

type OpenView = View & { readonly elements: readonly string[] };

const isOpen = (view: View): view is OpenView => view.elements !== null;

/** Empty if the replicas have converged. */
export function symptomsOf(
  views: readonly View[],
  journal: readonly Entry[],
  isOrdered: boolean,
): Symptom[] {
  const edits = editsIn(journal);
  const among = (some: readonly View[]): Symptom[] => [
    ...some.flatMap((view) => blockage(view, edits)),
    ...differences({ views: some.filter(isOpen), all: views, edits, journal }),
    ...(isOrdered ? disorder(some.filter(isOpen)) : []),
  ];
  // A replica that is cut off explains its own differences, and those of no other.
  const connected = views.filter(({ deadPeer }) => deadPeer === null);
  const found = among(connected);
  const cutOff = views.filter(({ deadPeer }) => deadPeer !== null);
  const isNew = (symptom: Symptom): boolean =>
    !found.some((one) => one.key === symptom.key && elementOf(one) === elementOf(symptom));
  for (const effect of cutOff.length === 0 ? [] : among(views).filter(isNew)) {
    const { key } = effect;
    const isUnexplained = key === 'duplicate' || (key === 'lost' && connected.length > 0);
    const cause = cutOff.find((one) => one.host === effect.host) ?? cutOff[0];
    const { host, deadPeer } = cause as View;
    found.push(isUnexplained ? effect : { key: HALF_OPEN, host, peer: deadPeer ?? '', effect });
  }
  return found.toSorted((a, b) => ORDER.indexOf(a.key) - ORDER.indexOf(b.key));
}

function blockage({ host, elements, blockedBy: call }: View, edits: Edit[]): Symptom[] {
  if (elements === null) return [{ key: 'never opens', host, call }];
  if (call === null) return [];
  const edit = edits.findLast(
    ({ begins }) =>
      begins.host === host && begins.session === call.session && begins.event <= call.event,
  );
  return [{ key: 'never saves', host, call, edit }];
}

interface Comparison {
  /** The replicas to compare. The others of `all` may still hold any edit. */
  readonly views: readonly OpenView[];
  readonly all: readonly View[];
  readonly edits: readonly Edit[];
  readonly journal: readonly Entry[];
}

function differences(comparison: Comparison): Symptom[] {
  const { views, edits } = comparison;
  const added = edits.filter(({ type }) => type === 'add');
  const known = new Set(added.map(({ element }) => element));
  return [
    ...views.flatMap(({ host, elements }) =>
      elements.flatMap((element, i): Symptom[] => {
        if (!known.has(element)) return [{ key: 'diverged', host, element, other: null }];
        return elements.indexOf(element) < i ? [{ key: 'duplicate', host, element }] : [];
      }),
    ),
    ...added.flatMap((edit) => differenceIn(edit, comparison) ?? []),
  ];
}

function differenceIn(addition: Edit, { views, all, edits, journal }: Comparison): Symptom | null {
  const { element } = addition;
  const holders = views.filter(({ elements }) => elements.includes(element));
  const lacking = views.find((view) => !holders.includes(view));
  const [holder] = holders;
  const removals = edits.filter((one) => one.type === 'remove' && one.element === element);
  // A replica may lose its unsaved edits when it closes or is killed.
  const isOwed = ({ hasReturned, saved, begins }: Edit): boolean => {
    const maker = views.find(({ host }) => host === begins.host);
    if (!hasReturned || maker === undefined) return false;
    return saved !== null || maker.session === begins.session;
  };
  if (holder === undefined) {
    const isLost = removals.length === 0 && isOwed(addition) && views.length === all.length;
    return isLost ? { key: 'lost', host: addition.begins.host, edit: addition } : null;
  }
  const removal = removals.find(isOwed);
  if (removal !== undefined) {
    const hasLostIt = ({ host }: View): boolean =>
      host === removal.begins.host ||
      journal.some((one) => one.step === 'loses' && one.host === host && one.element === element);
    const again = holders.find(hasLostIt);
    if (again) return { key: 'returned after its removal', host: again.host, edit: removal };
    return { key: 'does not arrive', host: holder.host, other: removal.begins.host, edit: removal };
  }
  if (lacking === undefined) return null;
  return removals.length > 0
    ? { key: 'diverged', host: holder.host, element, other: lacking.host }
    : { key: 'does not arrive', host: lacking.host, other: holder.host, edit: addition };
}

/** The first two elements that two replicas have in different orders. */
export function disorder(views: readonly View[]): Symptom[] {
  const [first, ...others] = views.filter(isOpen);
  if (first === undefined) return [];
  const commonOf = (one: OpenView, other: OpenView): string[] => [
    ...new Set(one.elements.filter((element) => other.elements.includes(element))),
  ];
  return others.flatMap((other): Symptom[] => {
    const own = commonOf(first, other);
    const theirs = commonOf(other, first);
    const place = own.findIndex((element, i) => element !== theirs[i]);
    if (place < 0) return [];
    const pair = { element: own[place] as string, later: theirs[place] as string };
    return [{ key: 'diverged', host: first.host, other: other.host, ...pair }];
  });
}

/** The element that a symptom is about, if any. */
export function elementOf(symptom: Symptom): string | undefined {
  if (symptom.key === HALF_OPEN) return elementOf(symptom.effect);
  if ('element' in symptom) return symptom.element;
  return 'edit' in symptom ? symptom.edit?.element : undefined;
}
