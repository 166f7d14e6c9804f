import { useEffect } from 'react'
import type { Recording } from '../../engine/record/recording.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import { isEmbeddedWithAllMessages } from '../embedded.ts'
import { showLoadErrorNotice } from '../notices.ts'
import { keyStepsOfRun } from '../player/keySteps.ts'
import { useStoreSelector } from '../runStore.ts'
import { conclusionOf, experimentResults, testedRunOf } from './conclusionOf.ts'
import type { LoadedRun } from './openRun.ts'
import { getRunOfMainSession, mainSession } from './session.ts'

/** @param isShownAnyway whether the conclusion is on screen although it is not the last headline. */
function awaitsExperiments(opened: LoadedRun, isShownAnyway = false): boolean {
  const { recording, isRecording } = opened
  if (isRecording || !recording.complete || isEmbeddedWithAllMessages || experimentResults.has(recording)) return false
  if (!isShownAnyway && !keyStepsOfRun(opened).at(-1)?.isDerived) return false
  const conclusion = conclusionOf(opened)
  return conclusion !== undefined && !conclusion.awaitsUser && conclusion.kind !== 'userCodeFailed'
}

const testsInProgress = new WeakMap<Recording, Promise<void>>()

/** Resolves when the conclusion of the main run has its causes, or when another run has replaced that run. */
export async function testCausesOfMainRun(isShownAnyway = false): Promise<void> {
  const opened = getRunOfMainSession()
  if (opened === undefined || !awaitsExperiments(opened, isShownAnyway)) return
  const { protocol, recording } = opened
  const isOpen = () => getRunOfMainSession()?.recording === recording
  const test = async () => {
    const untested = testedRunOf(opened)
    const testing = await import('./testCausesInSlices.ts').catch(
      () => void showLoadErrorNotice('the causes of this run'),
    )
    const results = testing
      ? await testing.testCausesInSlices(protocol, untested, isOpen)
      : { tested: untested, isTooLarge: false }
    testsInProgress.delete(recording)
    // If Undo returns to the replaced run, its experiments start again.
    if (results === undefined) return
    experimentResults.set(recording, results)
    // The frame stays the same, because a new frame would cancel the user's drag.
    if (isOpen()) mainSession.setState(({ opened: now }) => ({ opened: now && { ...now } }))
  }
  await getOrCompute(testsInProgress, recording, test)
}

/** Tests the causes of the main run in the background. Returns whether its conclusion is still waiting for them. */
export function useCauseExperiments(isShownAnyway = false): boolean {
  const waiting = useStoreSelector(mainSession, ({ opened }) =>
    opened && awaitsExperiments(opened, isShownAnyway) ? opened.recording : undefined,
  )
  useEffect(() => {
    if (waiting) void testCausesOfMainRun(isShownAnyway)
  }, [waiting, isShownAnyway])
  return waiting !== undefined
}
