import { randomBytes } from 'node:crypto'
import { createExpectedGotError } from '../engine/scenario/createExpectedGotError.ts'
import { InputError } from '../library/inputError.ts'
import type { CliOptionSpec, CliOptionValues } from './arguments.ts'
import { builtWebAppFolder } from './installation.ts'
import { writeStdout } from './output.ts'
import { FIRST_PAGE, formatServerMessage, openInBrowser, serveUntilInterrupted } from './server/localServer.ts'
import { createStaticFileHandler, type RequestHandler, requireFolder } from './server/staticFiles.ts'

/** The server is reachable only from this machine. */
const HOST = '127.0.0.1'

export const serveAppCliOptions = {
  // The default port is fixed, because the browser stores preferences and scenarios per origin.
  port: { default: '4750', description: 'the port to listen on; if it is in use, a free port is chosen' },
} satisfies Record<string, CliOptionSpec>

/** `page`: serves the built app on localhost and opens it in a browser. Runs until the user presses Ctrl+C. */
export async function runServeAppCommand(options: CliOptionValues): Promise<number> {
  const wanted = options.port ?? serveAppCliOptions.port.default
  const port = Number(wanted)
  if (!/^\d+$/.test(wanted) || port > 65_535) {
    throw new InputError([createExpectedGotError('--port', 'an integer from 0 to 65535', wanted)])
  }
  const handleRequest = createStaticFileHandler(builtWebAppFolder)
  await serveUntilInterrupted({ host: HOST, port, page: FIRST_PAGE }, handleRequest, async (url) => {
    await writeStdout(formatServerMessage(url))
    if (!('no-open' in options)) openInBrowser(url)
  })
  return 0
}

/** Throws an InputError if there is no built app to serve. */
export function checkAppIsBuilt(): void {
  requireFolder(builtWebAppFolder)
}

/**
 * Serves the app together with one scenario, and opens the scenario in a browser. Runs until the user presses Ctrl+C.
 * The scenario holds the user's data, so its URL is random and other sites may not read it.
 */
export async function serveAppWithScenario(lab: string, scenarioText: string): Promise<void> {
  const name = `recorded-${randomBytes(8).toString('hex')}`
  const handleFileRequest = createStaticFileHandler(builtWebAppFolder)
  const handleRequest: RequestHandler = (request, response) => {
    if (request.url !== `/scenarios/${name}.json`) return handleFileRequest(request, response)
    response.writeHead(200, { 'Content-Type': 'application/json', 'Cache-Control': 'no-store' }).end(scenarioText)
  }
  const port = Number(serveAppCliOptions.port.default)
  await serveUntilInterrupted({ host: HOST, port, page: `#/${lab}/${name}` }, handleRequest, (url) => {
    process.stderr.write(formatServerMessage(url))
    openInBrowser(url)
  })
}
