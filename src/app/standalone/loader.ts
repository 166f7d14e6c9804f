// The first script of the single file. It precedes the large parts, so it also runs if the file is cut off.
import { parseManualFragment } from './bundledManual.ts'
import { startPackedApp, unpack } from './packedChunks.ts'
import { showManual } from './showManual.ts'

const isManualUrl = () => parseManualFragment(location.hash) !== undefined
const isManual = isManualUrl()

/** The app and the manual cannot share a page. This listener comes first, so neither sees the other's URL. */
function reloadBetweenAppAndManual(event: Event): void {
  if (isManualUrl() === isManual) return
  event.stopImmediatePropagation()
  if (event.type === 'hashchange') location.reload()
}

function showFailure(message: string): void {
  const paragraph = Object.assign(document.createElement('p'), { id: 'startup', role: 'alert', textContent: message })
  document.body.replaceChildren(paragraph)
}

const showStartFailure = (): void =>
  showFailure('Clusterscope could not start. Download the file again, or use a newer browser.')

function start(): void {
  if (document.getElementById('end') === null)
    return showFailure('This file is incomplete, so Clusterscope cannot start. Download the file again.')
  const part = document.getElementById(isManual ? 'manual' : 'app')?.textContent ?? ''
  if (!isManual) startPackedApp(part)
  else if (part === '') showFailure('An exported run does not include the manual.')
  else showManual(JSON.parse(unpack(part)))
}

addEventListener('popstate', reloadBetweenAppAndManual)
addEventListener('hashchange', reloadBetweenAppAndManual)
addEventListener('DOMContentLoaded', start)
// After the start, the app reports its errors itself.
addEventListener('error', () => document.getElementById('startup') && showStartFailure())
