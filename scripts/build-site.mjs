// This file runs before anything is installed, so it uses built-in modules only.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { root } from './install.mjs'
import { isSiteUpToDate } from './site-sources.mjs'

/** A terminal rewrites one line every second. A log gets a new line for each report, so it gets fewer. */
const PROGRESS_INTERVAL_MS = process.stderr.isTTY ? 1000 : 10_000
/** Windows has no signals, and reports Ctrl+C with this exit status. */
const WINDOWS_INTERRUPTED_STATUS = 0xc000013a

/**
 * A Vite plugin that tells `buildSiteIfChanged` when the page is written.
 * @returns {import('vite').Plugin}
 */
export const pageWrittenPlugin = () => ({
  name: 'page-written',
  writeBundle: { order: 'pre', handler: () => void process.send?.('page written') },
})

/**
 * Builds the site unless it is up to date, and shows the elapsed time. Returns whether the site is now up to date.
 * @param {() => void} [onPageWritten] is called when the page works, before Python and the single file are built.
 */
export async function buildSiteIfChanged(onPageWritten) {
  if (isSiteUpToDate()) return true
  const startedAt = Date.now()
  const elapsed = () => `${Math.round((Date.now() - startedAt) / 1000)} s`
  process.stderr.write('Building the site. This takes up to a minute, and is repeated only after a change.\n')
  const progress = setInterval(
    () => process.stderr.write(`  Building… ${elapsed()}${process.stderr.isTTY ? '\r' : '\n'}`),
    PROGRESS_INTERVAL_MS,
  )
  const vite = spawn(process.execPath, [join(root, 'node_modules/vite/bin/vite.js'), 'build', '--logLevel', 'error'], {
    cwd: root,
    // NODE_ENV=development would select the slow development build of React.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  if (onPageWritten)
    vite.once('message', () => {
      clearInterval(progress)
      process.stderr.write(`  Built the page in ${elapsed()}. Python and the single file follow.\n`)
      onPageWritten()
    })
  const [status, signal] = await once(vite, 'close').finally(() => clearInterval(progress))
  if (signal === 'SIGINT' || status === WINDOWS_INTERRUPTED_STATUS)
    process.stderr.write('  The build was interrupted, so it will start again next time.\n')
  else process.stderr.write(status === 0 ? `  Built the site in ${elapsed()}.\n` : '  The build failed.\n')
  return status === 0
}
