/** Launches a real browser for the tests, if one is installed, and opens pages in it. */
import { existsSync } from 'node:fs';
import {
  chromium,
  firefox,
  type Browser,
  type BrowserContextOptions,
  type Page,
} from 'playwright-core';

const places = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].concat(
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
);

/** Null when there is none; `SCHISM_CHROMIUM` names one elsewhere. */
export const chromiumPath: string | null =
  [process.env['SCHISM_CHROMIUM'] ?? '', ...places].find((path) => existsSync(path)) ?? null;

export const missing =
  'NOTICE: no Chromium on this machine, the tests of the viewer in a browser are skipped; ' +
  'install it: apt-get update && apt-get install -y chromium (or name one in SCHISM_CHROMIUM)';

/**
 * Disabled features. Preparing the address bar's pop-ups costs more than our page. This list
 * replaces Playwright's own, so it repeats the entries that affect input, navigation and network.
 */
const unwanted = `WebUIOmniboxPopup WebUIOmniboxAimPopup InitialWebUI WebUIReloadButton
  PreloadTopChromeWebUI SpareRendererForSitePerProcess PaintHolding HttpsUpgrades
  HttpsFirstBalancedModeAutoEnable AvoidUnnecessaryBeforeUnloadCheckSync LensOverlay MediaRouter
  DestroyProfileOnBrowserClose OptimizationHints NetworkTimeServiceQuerying AimEnabled
  PreconnectToSearch Translate`.split(/\s+/);

/** Starts it; call only when `chromiumPath` is not null. */
export function launch(): Promise<Browser> {
  return chromium.launch({
    executablePath: chromiumPath ?? '',
    // Chromium's sandbox does not work in containers, and the tests open only our own pages.
    args: ['--no-sandbox', '--disable-dev-shm-usage', `--disable-features=${unwanted.join()}`],
  });
}

export const FIREFOX = '/usr/bin/firefox-esr';

/** Debian's Firefox, which Playwright drives by WebDriver BiDi. It makes no request of its own. */
export function launchFirefox(): Promise<Browser> {
  const unused = `app.update.enabled app.normandy.enabled extensions.update.enabled
    extensions.getAddons.cache.enabled extensions.systemAddon.update.enabled browser.search.update
    browser.region.update.enabled media.gmp-manager.updateEnabled toolkit.telemetry.enabled
    datareporting.healthreport.uploadEnabled network.captive-portal-service.enabled
    network.connectivity-service.enabled dom.push.connection.enabled`.split(/\s+/);
  const firefoxUserPrefs = {
    ...Object.fromEntries(unused.map((name) => [name, false])),
    'network.dns.disabled': true,
    'ui.prefersReducedMotion': 1,
  };
  return firefox.launch({ channel: 'moz-firefox', executablePath: FIREFOX, firefoxUserPrefs });
}

/** Opens a page, and collects its errors and its network requests for the test. */
export async function openPage(
  browser: Browser,
  url: string,
  options: BrowserContextOptions = {},
): Promise<{ page: Page; complaints: string[] }> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') complaints.push(message.text());
  });
  page.on('request', (request) => {
    if (/^https?:/.test(request.url())) complaints.push(`request: ${request.url()}`);
  });
  await page.goto(url);
  await page.waitForSelector('h1');
  return { page, complaints };
}

/** Waits for the answer to the filter or to `until`, and returns the count of the rows. */
export async function searched(page: Page): Promise<string> {
  await page.waitForFunction(`![...document.querySelectorAll('.count, .notice')]
    .some((one) => /^(?:searching|reading) …/.test(one.textContent))`);
  return page.innerText('.count');
}
