import { ArrowLeft, ArrowRight } from 'lucide-react'
import { shortenKeyStepHeadline } from '../../scene/keyStepClaims.ts'
import { usePlayer } from '../../store/player/player.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { KeyStepDotsTrack } from '../../ui/timeline/scrubber/KeyStepDotsTrack.tsx'
import styles from './LectureNavigationBar.module.css'
import {
  adjacentLectureItem,
  adjacentPageKeyStep,
  currentPageKeySteps,
  goToPageKeyStep,
  stepThroughLecture,
  useLecture,
} from './lectureStore.ts'

/**
 * The Back and Next buttons on a lab page during a lecture. They go through the page's key steps, and then to the
 * previous or next item of the lecture. Renders nothing outside a lecture.
 */
export function LectureNavigationBar() {
  const { stops, at } = useLecture()
  usePlayer(({ steppingMode }) => steppingMode)
  const page = currentPageKeySteps()
  const [before, next] = [formatAdjacentLabel(-1), formatAdjacentLabel(1)]
  if (before === undefined && next === undefined) return null
  return (
    <nav className={styles.bar} aria-label="Lecture navigation">
      <Button onClick={() => stepThroughLecture(-1)} disabled={before === undefined} aria-label="Back">
        <ArrowLeft size={18} aria-hidden="true" />
      </Button>
      <span>{before}</span>
      {page ? (
        <KeyStepDotsTrack
          claims={page.beats.map(({ claim }) => claim)}
          currentIndex={page.now}
          onSelect={goToPageKeyStep}
        />
      ) : (
        <strong>{stops[at]?.question}</strong>
      )}
      <span>
        {next && (
          <>
            Next: <b>{next}</b>
          </>
        )}
      </span>
      <Button onClick={() => stepThroughLecture(1)} disabled={next === undefined} aria-label="Next">
        <ArrowRight size={18} aria-hidden="true" />
      </Button>
    </nav>
  )
}

/** Returns a short label for the target of → (direction 1) or ← (direction -1). */
function formatAdjacentLabel(direction: -1 | 1): string | undefined {
  const keyStep = adjacentPageKeyStep(direction)
  // Show only the number of the next key step. Its headline would reveal the answer to the question that the lecturer
  // has just asked.
  if (keyStep && direction > 0) return `Key step ${(currentPageKeySteps()?.now ?? 0) + 2}`
  return keyStep ? shortenKeyStepHeadline(keyStep.claim) : adjacentLectureItem(direction)?.question
}
