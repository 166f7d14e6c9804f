// Tells whether the built site is up to date. This file runs before anything is installed, so it uses built-in modules
// only.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { root } from './install.mjs'

/** The files and folders that the build of the site reads. */
const SITE_SOURCES = [
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'docs',
  'index.html',
  'package-lock.json',
  'package.json',
  'public',
  'scripts',
  'src',
  'tsconfig.json',
  'vite.config.ts',
]
const HASH_FILE = '.sources-hash'

/**
 * Hashes contents, because a checkout or a branch switch changes modification times without changing the site.
 * @param {string} project
 */
function hashSiteSources(project) {
  const hash = createHash('sha256')
  /** @param {string} path */
  const add = (path) => {
    const location = join(project, path)
    const entry = statSync(location, { throwIfNoEntry: false })
    if (entry?.isFile()) hash.update(`${path}\0${entry.size}\0`).update(readFileSync(location))
    if (!entry?.isDirectory()) return
    // Editors and file managers leave hidden files, such as .DS_Store.
    for (const name of readdirSync(location).sort()) if (!name.startsWith('.')) add(`${path}/${name}`)
  }
  SITE_SOURCES.forEach(add)
  return hash.digest('hex')
}

/** Whether `dist` holds a complete build of the current sources. */
export function isSiteUpToDate(project = root) {
  const file = join(project, 'dist', HASH_FILE)
  return existsSync(file) && readFileSync(file, 'utf8') === hashSiteSources(project)
}

/**
 * A Vite plugin that records in the built site which sources it was built from.
 * @returns {import('vite').Plugin}
 */
export function sourcesHashPlugin() {
  let [project, hash, output] = ['', '', '']
  return {
    name: 'sources-hash',
    apply: 'build',
    // This runs after the service worker is written, so that an interrupted build is never up to date.
    enforce: 'post',
    configResolved(config) {
      project = config.root
      // A file that is edited during the build must cause another build. So must a build with other options.
      hash = config.isProduction && config.base === './' ? hashSiteSources(project) : ''
    },
    writeBundle({ dir = 'dist' }) {
      output = resolve(project, dir)
    },
    closeBundle: {
      order: 'post',
      sequential: true,
      handler(error) {
        if (output !== '' && !error) writeFileSync(join(output, HASH_FILE), hash)
      },
    },
  }
}
