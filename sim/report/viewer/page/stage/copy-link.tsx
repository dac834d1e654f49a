/** Copies or saves the link to what the stage shows. */
import { LINK_LIMITS } from '../../live/link.ts';
import { save } from '../actions.ts';
import { currentLink, linkNotice } from '../address.ts';
import { active, pane } from '../app-state.ts';
import { isLive } from './live-state.ts';

const TOO_LONG = `This session is too long for a link: the limits are ${LINK_LIMITS}.`;
const COPIED = 'The link is copied.';
const COPIED_MS = 3000;

async function copyLink(): Promise<void> {
  const link = currentLink();
  if (link === null) {
    linkNotice.value = TOO_LONG;
    return;
  }
  history.replaceState(history.state, '', link);
  try {
    await navigator.clipboard.writeText(link);
    linkNotice.value = COPIED;
    setTimeout(() => {
      if (linkNotice.value === COPIED) linkNotice.value = '';
    }, COPIED_MS);
  } catch {
    linkNotice.value = 'The browser does not allow copying. Copy the link from its address bar.';
  }
}

export function saveSolution(): void {
  const link = currentLink();
  if (link === null) linkNotice.value = TOO_LONG;
  else save('solution.txt', new TextEncoder().encode(`${link}\n`));
}

export function CopyLink() {
  // The address holds neither a fork nor the result of a search.
  if (active.value === 1 || (isLive.value && pane.value !== null)) return null;
  return (
    <button type="button" onClick={() => void copyLink()}>
      copy link
    </button>
  );
}

export function LinkNotice() {
  if (linkNotice.value === '') return null;
  return (
    <p class="link-notice closable" role="alert">
      <span>{linkNotice.value}</span>
      <button type="button" aria-label="close" onClick={() => (linkNotice.value = '')}>
        ✕
      </button>
    </p>
  );
}
