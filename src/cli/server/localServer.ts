import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { RequestHandler } from './staticFiles.ts'

export const FIRST_PAGE = '#/chord/chord-join-50'

interface LocalAddress {
  readonly host: string
  /** If this port is in use, a free port is chosen. */
  readonly port: number
  readonly page: string
}

export const formatServerMessage = (url: string): string =>
  `\n  Clusterscope: ${url}\n  Press Ctrl+C to stop the server.\n\n`

/** Runs a web server until the user presses Ctrl+C. */
export async function serveUntilInterrupted(
  address: LocalAddress,
  handleRequest: RequestHandler,
  onListening: (url: string) => void | Promise<void>,
): Promise<void> {
  const server = createServer(handleRequest)
  await listen(server, address)
  await onListening(`http://${address.host}:${(server.address() as AddressInfo).port}/${address.page}`)
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
  server.close()
  server.closeAllConnections()
}

async function listen(server: Server, { host, port }: LocalAddress): Promise<void> {
  try {
    await once(server.listen(port, host), 'listening')
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    if (port === 0 || (code !== 'EADDRINUSE' && code !== 'EACCES')) throw error
    await once(server.listen(0, host), 'listening')
  }
}

/** Opens the URL in the user's browser. If there is no browser, the user can still copy the printed URL. */
export function openInBrowser(url: string): void {
  const { platform, env } = process
  const [program, ...args] =
    platform === 'darwin'
      ? ['open']
      : platform === 'win32' || env.WSL_DISTRO_NAME
        ? ['rundll32.exe', 'url.dll,FileProtocolHandler']
        : ['xdg-open']
  const hasDisplay = platform !== 'linux' || env.DISPLAY || env.WAYLAND_DISPLAY || env.WSL_DISTRO_NAME
  if (!hasDisplay || env.CI) return
  spawn(program as string, [...args, url], { stdio: 'ignore', detached: true })
    .on('error', () => {})
    .unref()
}
