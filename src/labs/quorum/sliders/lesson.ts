import type { Lesson } from '../../lesson.ts'
import { setSliderSizes, watchSliderRun } from './sliderRun.ts'
import { formatSizeChange } from './text.ts'
import { NEW_VALUE, oppositeSizes, type QuorumSizes, worstCase } from './worstCase.ts'

/** Returns the lesson for a slider run. It suggests the nearest sizes with the opposite outcome. */
export function sliderLesson(sizes: QuorumSizes): Lesson {
  const { isStale } = worstCase(sizes)
  const change = formatSizeChange(sizes, oppositeSizes(sizes))
  return {
    subject: 'Choosing N, W and R',
    source: 'slide 3',
    summary: isStale
      ? 'If W + R ≤ N, every replica in a read quorum may have missed the latest write. The read is then stale.'
      : 'If W + R > N, every read quorum overlaps every write quorum, so every read finds the latest value.',
    suggestion: {
      question: `Does the read ${isStale ? '' : 'still '}return ${NEW_VALUE} with ${change}?`,
      label: `Set ${change}`,
      run: () => {
        setSliderSizes(oppositeSizes(sizes))
        watchSliderRun()
      },
    },
    next: { title: 'All quorum pairs', path: '/quorum/quorum-overlap' },
  }
}
