import type { TestedRun } from '../../narration/causes/experiment.ts'
import { testCausesOfRun } from '../../narration/causes/runExperiments.ts'
import type { AnyProtocol } from '../../narration/story/labStory.ts'
import { whenAnimationEnds } from '../player/stepAnimation.ts'
import type { ExperimentResults } from './conclusionOf.ts'
import { SLICE_ms, yieldThen } from './recordInSlices.ts'

/** Runs the cause experiments in short time slices. Resolves to undefined as soon as `isWanted` returns false. */
export async function testCausesInSlices(
  protocol: AnyProtocol,
  untested: TestedRun,
  isWanted: () => boolean,
): Promise<ExperimentResults | undefined> {
  const testing = testCausesOfRun(protocol, untested)
  try {
    for (;;) {
      await whenAnimationEnds()
      await new Promise<void>(yieldThen)
      if (!isWanted()) return undefined
      for (const end = performance.now() + SLICE_ms; performance.now() < end;) {
        const { done, value } = testing.next()
        if (done) return { tested: value ?? untested, isTooLarge: value === undefined }
      }
    }
  } catch (error) {
    // As in `guardStory`, the run stays on screen, and the error is reported as uncaught.
    setTimeout(() => {
      throw error
    })
    return { tested: untested, isTooLarge: false }
  }
}
