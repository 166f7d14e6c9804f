import { UserCodeErrorDuringModelCheck } from '../../engine/checker/codeError.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import {
  CounterexampleSearch,
  type ModelCheckProgress,
  type ModelCheckRequest,
  type NarratedCounterexample,
} from './counterexampleSearch.ts'

/** A message to the model checker's worker: first a request, then commands to stop or continue the search. */
export type ModelCheckWorkerCommand = ModelCheckRequest | 'stop' | 'further'

/** A message from the model checker's worker. `working` means that more reports will follow. */
export type ModelCheckWorkerReport =
  | { readonly kind: 'working' | 'resting'; readonly found: ModelCheckProgress }
  | { readonly kind: 'failed'; readonly why: string; readonly counterexample?: NarratedCounterexample }

/** The time between two progress reports. */
const SLICE_ms = 120

let search: CounterexampleSearch | undefined
let lastProgress: ModelCheckProgress | undefined
let isRunning = false

const postReport = (message: ModelCheckWorkerReport) => self.postMessage(message)

/**
 * Runs the search and reports its progress. The loop runs at least once, even if the user has already pressed Stop, so
 * that there is always a result to report.
 */
async function runSearch(search: CounterexampleSearch): Promise<void> {
  do {
    lastProgress = search.runFor(isRunning ? SLICE_ms : 0)
    isRunning &&= lastProgress.outcome === 'unfinished'
    postReport({ kind: isRunning ? 'working' : 'resting', found: lastProgress })
    // Yield to the event loop, so that commands can arrive between slices.
    await new Promise((resolve) => setTimeout(resolve))
  } while (isRunning)
}

async function handleCommand(command: ModelCheckWorkerCommand): Promise<void> {
  if (command === 'stop') {
    isRunning = false
    if (lastProgress !== undefined) postReport({ kind: 'resting', found: lastProgress })
    return
  }
  if (isRunning) return
  // Set the flag before loading the protocol, because a stop command may arrive during loading.
  isRunning = true
  if (command === 'further') {
    if (lastProgress?.outcome === 'bounded') search?.raiseBounds()
  } else {
    await loadScenarioDependencies(command.scenario)
    search = new CounterexampleSearch(getLoadedProtocol(command.scenario.lab), command)
  }
  if (search !== undefined) await runSearch(search)
}

self.addEventListener('message', ({ data }: MessageEvent<ModelCheckWorkerCommand>) => {
  handleCommand(data).catch((error: unknown) => {
    const counterexample = error instanceof UserCodeErrorDuringModelCheck ? search?.runToError(error) : undefined
    postReport({ kind: 'failed', why: thrownErrorMessage(error), counterexample })
  })
})
