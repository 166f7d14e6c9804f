// This file runs before anything is installed, so it uses built-in modules only.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { root } from './install.mjs'

// The headless shell is listed first, because it starts and loads pages in half the time.
const EXECUTABLE_NAMES = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
]

const KNOWN_INSTALL_PATHS = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
]

/** @param {string} path */
function isWorkingBrowser(path) {
  if (!existsSync(path)) return false
  // Some distributions ship a `chromium-browser` stub that only prints installation instructions. Windows skips this
  // check, because `--version` would open a window there.
  return process.platform === 'win32' || spawnSync(path, ['--version'], { stdio: 'ignore' }).status === 0
}

/** Returns the path of the system's Chromium, or undefined if Playwright's own build must be used. */
export function findChromium() {
  const override = process.env.CHROMIUM_PATH
  if (override) {
    if (!existsSync(override)) throw new Error(`CHROMIUM_PATH names no file: ${override}`)
    return override
  }
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  return [
    ...EXECUTABLE_NAMES.flatMap((name) => folders.map((folder) => join(folder, name))),
    ...KNOWN_INSTALL_PATHS,
  ].find(isWorkingBrowser)
}

function isDebianRoot() {
  try {
    return process.getuid?.() === 0 && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
  } catch {
    return false
  }
}

/**
 * @param {string} command
 * @param {string[]} args
 */
function run(command, args) {
  const { status } = spawnSync(command, args, {
    cwd: root,
    env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' },
    stdio: ['ignore', 'inherit', 'inherit'],
  })
  return status === 0
}

/** Installs Chromium for the tests if it is missing. */
export function ensureChromium() {
  const found = findChromium()
  // A full browser doubles the time of the browser tests, so CI adds the headless shell where it can.
  const wantsShell = process.env.CI && !process.env.CHROMIUM_PATH && isDebianRoot() && !found?.endsWith('-shell')
  if (found && !wantsShell) return true
  process.stdout.write('Installing Chromium\n')
  if (isDebianRoot()) {
    const install = ['install', '-y', '-qq', '--no-install-recommends']
    return (
      (run('apt-get', ['update', '-qq']) &&
        // Older Debian releases have no headless shell package.
        (run('apt-get', [...install, 'chromium-headless-shell']) || run('apt-get', [...install, 'chromium']))) ||
      found !== undefined
    )
  }
  return run(process.execPath, [join(root, 'node_modules/playwright/cli.js'), 'install', 'chromium'])
}
