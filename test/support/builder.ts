// Runs "Build your own" without a browser. The test decides when an animation frame happens.
import { readFileSync } from 'node:fs'
import { afterEach, beforeEach, vi } from 'vitest'
import { serializeScenario } from '../../src/engine/scenario/parse.ts'
import { findLabById } from '../../src/labs/registry.ts'
import { readScenario } from '../../src/loading/readScenario.ts'
import { attachClock } from '../../src/store/clock/clock.ts'
import { clockReading, useClock } from '../../src/store/clock/clockState.ts'
import { connectStores } from '../../src/store/connectStores.ts'
import { loadBuiltInScenario } from '../../src/store/loading/builtInScenarios.ts'
import { useNotices } from '../../src/store/notices.ts'
import { stopPlayback } from '../../src/store/player/player.ts'
import { applySteppingModeFromLink, showRunInDefaultSteppingMode } from '../../src/store/player/steppingMode.ts'
import { scenarioOfCurrentBranch } from '../../src/store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../src/store/session/session.ts'

export const BUILDERS = ['chord-build', 'quorum-build', 'mesos-build', 'mapreduce-build', 'mapreduce-hdfs-build']

const FRAME_ms = 20

const frameRequests = new Map<number, FrameRequestCallback>()
let lastRequestId = 0
// The clock remembers the time of its last move, so the time never goes back between tests.
let now_ms = 0
let detachClock: (() => void) | undefined

export const opened = getRunOfMainSession
export const countFrameRequests = () => frameRequests.size
export const timeOnClock_us = () => clockReading.getState().reading?.time_us
export const listNoticeTitles = (kind: string) =>
  useNotices.getState().notices.flatMap((notice) => (notice.kind === kind ? notice.title : []))
export const setReducedMotion = (matches: boolean) => vi.stubGlobal('matchMedia', () => ({ matches }))

export function leavePage(): void {
  detachClock?.()
  detachClock = undefined
}

/** Call this at the top of a test file. */
export function setUpBuilderPage(): void {
  beforeEach(() => {
    vi.stubGlobal('document', { baseURI: 'http://localhost/' })
    vi.stubGlobal('fetch', async (url) => new Response(readFileSync(`public${new URL(url).pathname}`)))
    vi.stubGlobal('requestAnimationFrame', (callback) => {
      frameRequests.set(++lastRequestId, callback)
      return lastRequestId
    })
    vi.stubGlobal('cancelAnimationFrame', (id) => frameRequests.delete(id))
    setReducedMotion(false)
    connectStores()
  })
  afterEach(() => {
    stopPlayback()
    leavePage()
    vi.unstubAllGlobals()
  })
}

export async function waitForRecording(): Promise<void> {
  do await new Promise((resolve) => setImmediate(resolve))
  while (opened().isRecording)
}

/** Plays animation frames for a time, or until none is requested. */
export function watch(duration_ms = Number.POSITIVE_INFINITY): void {
  for (let elapsed_ms = 0; elapsed_ms < duration_ms && frameRequests.size > 0; elapsed_ms += FRAME_ms) {
    now_ms += FRAME_ms
    const due = [...frameRequests.values()]
    frameRequests.clear()
    for (const callback of due) callback(now_ms)
  }
}

async function showOnPage(scenario, builtIn: string | undefined, cursor = 0): Promise<void> {
  leavePage()
  now_ms += 1000
  useClock.setState(useClock.getInitialState())
  useNotices.setState(useNotices.getInitialState())
  await mainSession.getState().open(scenario, { builtIn }, { cursor })
  detachClock = attachClock((await findLabById(scenario.lab).load()).builder)
  await waitForRecording()
}

export async function openBuilder(name: string): Promise<void> {
  await showOnPage((await loadBuiltInScenario(name)).scenario, name)
  await showRunInDefaultSteppingMode()
}

export const readSavedScenario = async () =>
  (await readScenario(serializeScenario(scenarioOfCurrentBranch(opened())))).scenario

/** Opens the current system again at the current step, as its link does. */
export async function reload(): Promise<void> {
  await showOnPage(await readSavedScenario(), opened().source.builtIn, opened().cursor)
  applySteppingModeFromLink(undefined)
}
