import { readFileSync, writeFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { normalizePath, type Plugin } from 'vite'
import { computeChecksum, SITE_FILE_LIST_NAME, type SiteFileList } from '../../src/app/teach/download/siteZip.ts'
import { listServedFiles } from '../../src/cli/server/staticFiles.ts'
import { APP_VERSION } from '../../src/engine/version.ts'

/** Adds the list of its files to a built site. Hidden files are left out, because many servers refuse them. */
export function writeSiteFileList(site: string): void {
  const checksums = listServedFiles(site)
    .filter((file) => !basename(file).startsWith('.') && basename(file) !== SITE_FILE_LIST_NAME)
    .sort()
    .map((file) => [normalizePath(relative(site, file)), computeChecksum(readFileSync(file))])
  const list: SiteFileList = { version: APP_VERSION, checksums: Object.fromEntries(checksums) }
  writeFileSync(join(site, SITE_FILE_LIST_NAME), JSON.stringify(list))
}

/** A Vite plugin that lists the site's files after the service worker is written, so that the list includes it. */
export function siteFileListPlugin(): Plugin {
  let site: string | undefined
  return {
    name: 'site-file-list',
    apply: 'build',
    enforce: 'post',
    writeBundle({ dir }) {
      site = dir
    },
    closeBundle: {
      order: 'post',
      sequential: true,
      handler(error) {
        if (site !== undefined && !error) writeSiteFileList(site)
      },
    },
  }
}
