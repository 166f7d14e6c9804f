import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'
import { createSiteZip } from './siteZip.ts'

/** Downloads the site at `siteUrl`, and returns the parts of its zip file. */
export function zipSiteInWorker(siteUrl: string, onProgress: (fraction: number) => void) {
  async function fetchFile(path: string): Promise<Uint8Array> {
    // Without a query, `npm run app` replaces the service worker with one that caches nothing.
    const response = await fetch(new URL(`${path}?zip`, siteUrl), { cache: 'no-cache' }).catch(() => undefined)
    if (response?.ok === false) throw new Error(`the server answered with status ${response.status} for ${path}.`)
    const content = await response?.arrayBuffer().catch(() => undefined)
    if (!content) throw new Error(`the file ${path} could not be loaded. Check your connection, then try again.`)
    return new Uint8Array(content)
  }
  // An exception would reach the page with the browser's prefix, such as "Uncaught Error".
  return createSiteZip(fetchFile, onProgress).catch(({ message }: Error) => message)
}

serveWorkerTask(zipSiteInWorker)
