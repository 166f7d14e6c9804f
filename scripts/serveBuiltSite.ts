import { readFileSync } from 'node:fs'
import { builtWebAppFolder } from '../src/cli/installation.ts'
import { FIRST_PAGE, formatServerMessage, openInBrowser, serveUntilInterrupted } from '../src/cli/server/localServer.ts'
import { createStaticFileHandler, type RequestHandler } from '../src/cli/server/staticFiles.ts'

/** Browsers store drafts and progress for each host and port, so this address must not change. */
const ADDRESS = { host: 'localhost', port: 5173, page: FIRST_PAGE }

/** Serves a built site with a service worker that caches nothing, so that the browser always shows the latest build. */
export function createUncachedSiteHandler(folder: string): RequestHandler {
  const handleFileRequest = createStaticFileHandler(folder)
  const worker = readFileSync(new URL('uncached-service-worker.js', import.meta.url))
  return (request, response) => {
    if (request.url !== '/sw.js') return handleFileRequest(request, response)
    response.writeHead(200, { 'Content-Type': 'text/javascript', 'Cache-Control': 'no-cache' }).end(worker)
  }
}

/** Serves the built site and opens it in a browser. Runs until the user presses Ctrl+C. */
export function serveBuiltSite(): Promise<void> {
  return serveUntilInterrupted(ADDRESS, createUncachedSiteHandler(builtWebAppFolder), (url) => {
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
