import { use } from 'react'
import { create } from 'zustand'
import type { TiersLoadTestConfig } from '../../../experiments/tiers/crowd.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import { CompareSideContext, type CompareSideName } from '../../../store/versus/side.ts'
import { newsOf, type Played } from './news.ts'

/** Identifies a set of load tests: for the open run, for the published examples, or for one side of a comparison. */
export type Whose = 'own' | 'published' | CompareSideName

/** Returns the set of load tests that the figure shows. */
export const useWhose = (): Whose => use(CompareSideContext) ?? 'own'

const NONE: Played = { state: 'stopped', tallies: [] }

export const useCrowds = create<Record<Whose, Played>>(() => ({
  own: NONE,
  published: NONE,
  A: NONE,
  B: NONE,
}))

/** Waits briefly, because the user may still be moving a slider. */
const PAUSE_ms = 120
const TURN_ms = 12
const endings = new Map<Whose, () => void>()

/** Runs load tests in a worker, replacing any earlier load tests in this slot. */
export function play(whose: Whose, crowds: readonly TiersLoadTestConfig[]): void {
  stop(whose)
  useCrowds.setState({ [whose]: { state: 'playing', tallies: [] } })
  const timer = setTimeout(() => {
    if (isEmbedded) playInTurns(whose, newsOf(crowds, TURN_ms))
    else startThread(whose).postMessage(crowds)
  }, PAUSE_ms)
  endings.set(whose, () => clearTimeout(timer))
}

/** Runs in short time slices, because a run exported as one HTML file has no script from which to start a worker. */
function playInTurns(whose: Whose, news: Iterator<Played, undefined>): void {
  const { value } = news.next()
  if (value === undefined) return
  useCrowds.setState({ [whose]: value })
  const timer = setTimeout(() => playInTurns(whose, news))
  endings.set(whose, () => clearTimeout(timer))
}

function startThread(whose: Whose): Worker {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  endings.set(whose, () => worker.terminate())
  worker.addEventListener('message', ({ data }: MessageEvent<Played>) => {
    useCrowds.setState({ [whose]: data })
    if (data.state === 'done') worker.terminate()
  })
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    stop(whose, 'failed')
  })
  return worker
}

/** Stops the load tests and keeps their results so far. */
export function stop(whose: Whose, state: Played['state'] = 'stopped'): void {
  endings.get(whose)?.()
  useCrowds.setState((old) => (old[whose].state === 'playing' ? { [whose]: { ...old[whose], state } } : old))
}
