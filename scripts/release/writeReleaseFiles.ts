import { copyFileSync, readFileSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { SINGLE_FILE_NAME } from '../../src/app/standalone/singleFileHtml.ts'
import { computeChecksum, createSiteZip } from '../../src/app/teach/download/siteZip.ts'
import { RELEASE_NAME } from '../../src/engine/version.ts'

const CHECKSUMS_FILE = 'SHA256SUMS'

/** Adds the single file, the zip and the checksums to the `folder` that holds the package. Returns all four names. */
export async function writeReleaseFiles(site: string, folder: string): Promise<string[]> {
  const [html, zip, packed] = [`${RELEASE_NAME}.html`, `${RELEASE_NAME}.zip`, `${RELEASE_NAME}.tgz`]
  copyFileSync(join(site, SINGLE_FILE_NAME), join(folder, html))
  writeFileSync(join(folder, zip), Buffer.concat(await createSiteZip((path) => readFile(join(site, path)))))
  const names = [html, zip, packed]
  const lines = names.map((name) => `${computeChecksum(readFileSync(join(folder, name)))}  ${name}\n`)
  writeFileSync(join(folder, CHECKSUMS_FILE), lines.join(''))
  return [...names, CHECKSUMS_FILE]
}
