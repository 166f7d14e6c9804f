import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import type { Lesson } from '../../lesson.ts'
import { playWorstCaseQuorumRun, rerunWorstCaseWithQuorumSizes } from './sliderRun.ts'
import { formatChangedQuorumSizes } from './sliderText.ts'
import {
  findLeastOverlappingQuorums,
  findSizesWithOppositeOverlapResult,
  QUORUM_SLIDER_DEMO_NEW_VALUE,
} from './worstCase.ts'

/**
 * Returns the lesson for the run that the N, W and R sliders create. If the read is fresh, the lesson suggests sizes
 * that make it stale. If the read is stale, it suggests sizes that make it fresh.
 */
export function buildQuorumSliderLesson(sizes: ReplicaCountAndQuorumSizes): Lesson {
  const { isStale } = findLeastOverlappingQuorums(sizes)
  const change = formatChangedQuorumSizes(sizes, findSizesWithOppositeOverlapResult(sizes))
  return {
    subject: 'Choosing N, W and R',
    source: 'slide 3',
    summary: isStale
      ? 'If W + R ≤ N, every replica in a read quorum may have missed the latest write. The read is then stale.'
      : 'If W + R > N, every read quorum overlaps every write quorum, so every read finds the latest value.',
    suggestion: {
      question: `Does the read ${isStale ? '' : 'still '}return ${QUORUM_SLIDER_DEMO_NEW_VALUE} with ${change}?`,
      label: `Set ${change}`,
      run: () => {
        rerunWorstCaseWithQuorumSizes(findSizesWithOppositeOverlapResult(sizes))
        playWorstCaseQuorumRun()
      },
    },
    next: { title: 'All quorum pairs', path: '/quorum/quorum-overlap' },
  }
}
