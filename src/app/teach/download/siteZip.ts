import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { strFromU8, Zip, ZipDeflate } from 'fflate'
import { APP_VERSION, RELEASE_NAME } from '../../../engine/version.ts'

/** The file in which the site lists its other files. The site has no zip of itself, which would double its size. */
export const SITE_FILE_LIST_NAME = 'site-files.json'

export interface SiteFileList {
  readonly version: string
  /** The checksum of each file, by its path in the site. */
  readonly checksums: Readonly<Record<string, string>>
}

const MAX_PARALLEL_READS = 8
const UPDATE_ADVICE = 'If the site was updated, reload the page and try again.'

export const computeChecksum = (content: Uint8Array): string => bytesToHex(sha256(content))

function parseFileList(content: Uint8Array): SiteFileList {
  try {
    return JSON.parse(strFromU8(content))
  } catch {
    throw new Error(`the site’s list of files, ${SITE_FILE_LIST_NAME}, is missing or damaged.`)
  }
}

/** Returns the parts of a zip file that holds the site in one folder. The release and the Teach page both use it. */
export async function createSiteZip(
  readFile: (path: string) => Promise<Uint8Array>,
  onProgress?: (fraction: number) => void,
): Promise<Uint8Array<ArrayBuffer>[]> {
  const list = await readFile(SITE_FILE_LIST_NAME)
  const { version, checksums } = parseFileList(list)
  if (version !== APP_VERSION)
    throw new Error(`the site has version ${version}, but this page has version ${APP_VERSION}. ${UPDATE_ADVICE}`)
  const parts: Uint8Array<ArrayBuffer>[] = []
  const zip = new Zip((error, part) => {
    if (error) throw error
    parts.push(part as Uint8Array<ArrayBuffer>)
  })
  function add(path: string, content: Uint8Array): void {
    const entry = new ZipDeflate(`${RELEASE_NAME}/${path}`)
    zip.add(entry)
    entry.push(content, true)
  }
  add(SITE_FILE_LIST_NAME, list)
  const paths = Object.keys(checksums)
  for (let start = 0; start < paths.length; start += MAX_PARALLEL_READS) {
    onProgress?.(start / paths.length)
    const batch = paths.slice(start, start + MAX_PARALLEL_READS)
    for (const [path, content] of await Promise.all(batch.map(async (path) => [path, await readFile(path)] as const))) {
      // After an update, a tab gets some files from its cache and others from the server. Such a mix would not run.
      if (computeChecksum(content) !== checksums[path])
        throw new Error(`the file ${path} does not match the site’s list of files. ${UPDATE_ADVICE}`)
      add(path, content)
    }
  }
  zip.end()
  return parts
}
