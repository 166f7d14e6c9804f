// Finds and installs Firefox and WebKit for test/browsers. Runs before `npm install`, so it uses built-in modules only.
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { findOnPath, installPackages, runAptGet } from './system-packages.mjs'

/**
 * The three programs that a WebKit test needs.
 *
 * @typedef {object} WebKitPaths
 * @property {string} driver WebKitWebDriver.
 * @property {string} browser MiniBrowser, which the driver starts.
 * @property {string} xvfb The virtual display: WebKitGTK has no headless mode.
 */

const FIREFOX_ON_MACOS = '/Applications/Firefox.app/Contents/MacOS/firefox'
const WEBKIT_PACKAGES = ['webkit2gtk-driver', 'xvfb', 'xauth']

/** @param {string} folder */
function listFolder(folder) {
  try {
    return readdirSync(folder).map((name) => join(folder, name))
  } catch {
    return []
  }
}

/**
 * Ubuntu's `firefox` package can be a script that only tells the user to install the snap.
 *
 * @param {string} path
 */
function isWorkingFirefox(path) {
  const { status, stdout } = spawnSync(path, ['--version'], { encoding: 'utf8', timeout: 60_000 })
  return status === 0 && stdout.includes('Firefox')
}

/**
 * The path of Firefox. `FIREFOX_PATH` overrides the search.
 *
 * @returns {string | undefined}
 */
export function findFirefox() {
  const override = process.env.FIREFOX_PATH
  if (override) {
    if (!existsSync(override)) throw new Error(`FIREFOX_PATH does not exist: ${override}`)
    return override
  }
  return [...findOnPath('firefox-esr'), ...findOnPath('firefox'), FIREFOX_ON_MACOS].find(isWorkingFirefox)
}

/** MiniBrowser is not on the PATH. Its folder depends on the distribution, the architecture and the GTK version. */
function findMiniBrowser() {
  return [...listFolder('/usr/lib'), '/usr/lib', '/usr/libexec']
    .flatMap((folder) =>
      ['webkit2gtk-4.1', 'webkitgtk-6.0', 'webkit2gtk-4.0'].map((api) => join(folder, api, 'MiniBrowser')),
    )
    .find((path) => existsSync(path))
}

/**
 * The programs of WebKitGTK, or undefined if one is missing.
 *
 * @returns {WebKitPaths | undefined}
 */
export function findWebKit() {
  const [driver] = findOnPath('WebKitWebDriver')
  const [xvfb] = findOnPath('Xvfb')
  const browser = findMiniBrowser()
  return driver && browser && xvfb ? { driver, browser, xvfb } : undefined
}

/**
 * Installs the missing browsers with apt, as root or through passwordless sudo.
 *
 * @returns {boolean} Whether both Firefox and WebKit are available afterwards.
 */
export function installOtherBrowsers() {
  const [hasFirefox, hasWebKit] = [findFirefox() !== undefined, findWebKit() !== undefined]
  if (hasFirefox && hasWebKit) return true
  if (findOnPath('apt-get').length === 0) return false
  process.stdout.write('Installing the missing test browsers with apt-get\n')
  // One unreachable third-party source fails the update, although the packages may still install.
  runAptGet(['update', '-qq'])
  // Separate calls: Ubuntu has no firefox-esr package, and that must not prevent WebKit's installation.
  if (!hasWebKit) installPackages(WEBKIT_PACKAGES)
  if (!hasFirefox && !installPackages(['firefox-esr'])) installPackages(['firefox'])
  return findFirefox() !== undefined && findWebKit() !== undefined
}
