// The first script of the single file. It precedes the large parts, so it also runs if the file is cut off.
import { parseManualFragment } from './bundledManual.ts'
import { showManual } from './showManual.ts'

const isManualUrl = () => parseManualFragment(location.hash) !== undefined
const isManual = isManualUrl()

/** The app and the manual cannot share a page. This listener comes first, so neither sees the other's URL. */
function reloadBetweenAppAndManual(event: Event): void {
  if (isManualUrl() === isManual) return
  event.stopImmediatePropagation()
  if (event.type === 'hashchange') location.reload()
}

async function unpack(id: 'app' | 'manual'): Promise<string> {
  const response = await fetch(`data:application/gzip;base64,${document.getElementById(id)?.textContent}`)
  return new Response(response.body?.pipeThrough(new DecompressionStream('gzip'))).text()
}

function showFailure(message: string): void {
  const paragraph = Object.assign(document.createElement('p'), { id: 'startup', role: 'alert', textContent: message })
  document.body.replaceChildren(paragraph)
}

async function start(): Promise<void> {
  if (document.getElementById('end') === null)
    return showFailure('This file is incomplete, so Clusterscope cannot start. Download the file again.')
  if (isManual && !document.getElementById('manual')?.textContent)
    return showFailure('An exported run does not include the manual.')
  if (isManual) return showManual(JSON.parse(await unpack('manual')))
  // The page's Content Security Policy allows the unpacked app by its hash.
  const script = Object.assign(document.createElement('script'), { textContent: await unpack('app') })
  document.body.append(script)
  // Otherwise, a copy from the browser's “Save page” would start the app twice.
  script.remove()
}

addEventListener('popstate', reloadBetweenAppAndManual)
addEventListener('hashchange', reloadBetweenAppAndManual)
addEventListener('DOMContentLoaded', () => {
  start().catch(() => showFailure('Clusterscope could not start. Download the file again, or use a newer browser.'))
})
