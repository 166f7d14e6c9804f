import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { builtWebAppFolder } from '../../../src/cli/installation.ts'
import { createStaticFileHandler } from '../../../src/cli/server/staticFiles.ts'
import { installProbe } from './probe.ts'

/** Serves the built site on a free local port, with the probe as the page's first script. */
export async function startProbeServer(): Promise<{ url: URL; close(): void }> {
  const serveFile = createStaticFileHandler(builtWebAppFolder)
  const html = await readFile(join(builtWebAppFolder, 'index.html'), 'utf8')
  const page = html.replace('<script', '<script src="probe.js"></script><script')
  const server = createServer((request, response) => {
    const [path = ''] = (request.url ?? '').split('?')
    // Firefox uses this server as its proxy. A proxy request has an absolute URL.
    if (!path.startsWith('/')) response.writeHead(403).end()
    else if (path === '/') response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page)
    else if (path === '/probe.js')
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(`(${String(installProbe)})()`)
    else serveFile(request, response)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return {
    url: new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`),
    close: () => server.close().closeAllConnections(),
  }
}
