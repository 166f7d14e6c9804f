import { listRunChanges } from '../../narration/causes/listRunChanges.ts'
import { testCausesOfRun } from '../../narration/causes/runExperiments.ts'
import type { AnyProtocol, FinishedRun } from '../../narration/story/labStory.ts'
import { whenAnimationEnds } from '../player/stepAnimation.ts'
import type { TestedRun } from './finishedRunOf.ts'
import { SLICE_ms, yieldThen } from './recordInSlices.ts'

/** Runs the cause experiments in short time slices. Resolves to undefined as soon as `isWanted` returns false. */
export async function testCausesInSlices(
  protocol: AnyProtocol,
  run: FinishedRun,
  isWanted: () => boolean,
): Promise<TestedRun | undefined> {
  const testing = testCausesOfRun(protocol, run)
  try {
    for (;;) {
      await whenAnimationEnds()
      await new Promise<void>(yieldThen)
      if (!isWanted()) return undefined
      for (const end = performance.now() + SLICE_ms; performance.now() < end; ) {
        const { done, value } = testing.next()
        if (done) return { run: value, isTooLarge: value === run && listRunChanges(protocol, run).length > 0 }
      }
    }
  } catch (error) {
    // As in `guardStory`, the run stays on screen, and the error is reported as uncaught.
    setTimeout(() => {
      throw error
    })
    return { run, isTooLarge: false }
  }
}
