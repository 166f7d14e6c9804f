import { prepareScenario } from '../../protocols/prepareScenario.ts'
import { getLoadedProtocol } from '../../protocols/registry.ts'
import { type Asked, type Found, Search } from './search.ts'

/** A message to the model checker's worker: first a request, then commands to stop or continue the search. */
export type Order = Asked | 'stop' | 'further'

/** A message from the model checker's worker. `working` means that more reports will follow. */
export type Report =
  | { readonly kind: 'working' | 'resting'; readonly found: Found }
  | { readonly kind: 'failed'; readonly why: string }

/** The time between two progress reports. */
const SLICE_ms = 120

let search: Search | undefined
let last: Found | undefined
let isOn = false

const report = (words: Report) => self.postMessage(words)

/**
 * Runs the search and reports its progress. Even a search that was stopped before it began checks its first states, so
 * that there is a result to report.
 */
async function look(search: Search): Promise<void> {
  do {
    last = search.runFor(isOn ? SLICE_ms : 0)
    isOn &&= last.outcome === 'unfinished'
    report({ kind: isOn ? 'working' : 'resting', found: last })
    // Yield to the event loop, so that commands can arrive between slices.
    await new Promise((resolve) => setTimeout(resolve))
  } while (isOn)
}

async function obey(order: Order): Promise<void> {
  if (order === 'stop') {
    isOn = false
    if (last !== undefined) report({ kind: 'resting', found: last })
    return
  }
  if (isOn) return
  // Set the flag before loading the protocol, because a stop command may arrive during loading.
  isOn = true
  if (order === 'further') {
    if (last?.outcome === 'bounded') search?.raiseBounds()
  } else {
    await prepareScenario(order.scenario)
    search = new Search(getLoadedProtocol(order.scenario.lab), order)
  }
  if (search !== undefined) await look(search)
}

/** Each worker runs one search. */
self.addEventListener('message', ({ data }: MessageEvent<Order>) => {
  obey(data).catch((error: unknown) =>
    report({ kind: 'failed', why: error instanceof Error ? error.message : String(error) }),
  )
})
