import { readFileSync } from 'node:fs'
import { SINGLE_FILE_NAME } from '../src/app/standalone/singleFileHtml.ts'
import { SITE_FILE_LIST_NAME } from '../src/app/teach/download/siteZip.ts'
import { builtWebAppFolder } from '../src/cli/installation.ts'
import { FIRST_PAGE, formatServerMessage, openInBrowser, serveUntilInterrupted } from '../src/cli/server/localServer.ts'
import { createStaticFileHandler, type RequestHandler } from '../src/cli/server/staticFiles.ts'

/** Browsers store drafts and progress for each host and port, so this address must not change. */
const ADDRESS = { host: 'localhost', port: 5173, page: FIRST_PAGE }

/** The build writes these files after the page. */
const LATE_PATHS = ['python/', SINGLE_FILE_NAME, SITE_FILE_LIST_NAME]

/**
 * Serves a built site with a service worker that caches nothing, so that the browser always shows the latest build. A
 * request for a late file waits until `build` has ended.
 */
export function createUncachedSiteHandler(folder: string, build: Promise<unknown> = Promise.resolve()): RequestHandler {
  const handleFileRequest = createStaticFileHandler(folder)
  const worker = readFileSync(new URL('uncached-service-worker.js', import.meta.url))
  return (request, response) => {
    if (LATE_PATHS.some((path) => request.url?.startsWith(`/${path}`)))
      return void build.then(() => handleFileRequest(request, response))
    if (request.url !== '/sw.js') return handleFileRequest(request, response)
    response.writeHead(200, { 'Content-Type': 'text/javascript', 'Cache-Control': 'no-cache' }).end(worker)
  }
}

/** Serves the built site and opens it in a browser. Runs until the user presses Ctrl+C. */
export function serveBuiltSite(build: Promise<unknown>): Promise<void> {
  return serveUntilInterrupted(ADDRESS, createUncachedSiteHandler(builtWebAppFolder, build), (url) => {
    if (Number(new URL(url).port) !== ADDRESS.port) {
      process.stdout.write(
        `\n  Port ${ADDRESS.port} is in use. Drafts and progress that you saved there do not appear at another port.\n` +
          '  To get them back, stop the other server and run this command again.\n',
      )
    }
    process.stdout.write(formatServerMessage(url))
    openInBrowser(url)
  })
}
