// Says that a newer build is ready. Loaded when there is one.

import { t } from './i18n.js';

function button(text, act) {
  const made = document.createElement('button');
  made.type = 'button';
  made.textContent = text;
  made.addEventListener('click', act);
  return made;
}

/** Loads the page again, of the newer build. */
export function take(registration) {
  // Another page may have been renewed and closed, and the new worker is in charge.
  if (!registration.waiting) {
    location.reload();
    return;
  }
  navigator.serviceWorker.addEventListener('message', ({ data }) => {
    if (data === 'renewed') location.reload();
  });
  registration.waiting.postMessage('renew');
}

/** Shows the words at the foot of the page, once. */
export function tell(registration) {
  if (document.querySelector('.renewal')) return;
  const sheet = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: './renewal.css' });
  document.head.append(sheet);
  const text = document.createElement('p');
  text.textContent = t('A new version is ready.');
  const box = document.createElement('div');
  box.className = 'renewal';
  box.setAttribute('role', 'status');
  document.body.append(box);
  // Whoever is asked goes on where they were.
  let before = null;
  box.addEventListener('focusin', ({ relatedTarget }) => { before = relatedTarget ?? before; });
  const later = () => {
    box.remove();
    before?.focus();
  };
  // It is read out if it changes, and not if it comes as it is.
  setTimeout(() => {
    box.append(text, button(t('Reload'), () => take(registration)), button(t('Later'), later));
  }, 100);
}
