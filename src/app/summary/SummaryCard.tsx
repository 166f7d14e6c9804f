import { ArrowRight } from 'lucide-react'
import { use, useMemo } from 'react'
import type { LabViews } from '../../labs/lab.ts'
import type { Lesson, LessonLink, SuggestedLessonExperiment } from '../../labs/lesson.ts'
import { summarizeRun } from '../../scene/runSummary.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { isInLecture, stepThroughLecture, useLecture } from '../lecture/lectureStore.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { LabContext } from '../run-page/labContext.ts'
import styles from './SummaryCard.module.css'
import { getRunSummaryTexts } from './summaryContent.ts'

/** The card at the end of a run: its main idea or outcome, one thing to try, and the next topic. */
export function SummaryCard() {
  const opened = useLoadedRun()
  const views = use(LabContext)?.views
  if (opened === undefined || views === undefined) return null
  const { summary, suggestion, next }: Partial<Lesson> = views.lessons ? getRunSummaryTexts(opened, views.lessons) : {}
  return (
    <section className={styles.card} aria-label="Summary" data-summary>
      <h2>Summary</h2>
      <p className={styles.idea}>{summary ?? <Outcome opened={opened} views={views} />}</p>
      {suggestion && (
        <div className={styles.suggestion}>
          <h3>Try this</h3>
          <p>{suggestion.question}</p>
        </div>
      )}
      <div className={styles.buttons}>
        {suggestion && (
          <Button onClick={() => applySuggestion(suggestion)} data-suggestion>
            {suggestion.label}
          </Button>
        )}
        {next && <NextButton next={next} />}
      </div>
    </section>
  )
}

const applySuggestion = (suggestion: SuggestedLessonExperiment) =>
  'path' in suggestion ? navigateToPath(suggestion.path) : suggestion.run()

function Outcome({ opened: { recording, protocol, scenario }, views }: { opened: LoadedRun; views: LabViews }) {
  return useMemo(() => summarizeRun(recording, protocol, scenario, views), [recording, protocol, scenario, views])
}

/** During a lecture, the button continues the lecture instead of opening the next topic. */
function NextButton({ next }: { next: LessonLink }) {
  const continuesLecture = useLecture(isInLecture)
  return (
    <Button
      weight="solid"
      className={styles.next}
      onClick={() => (continuesLecture ? stepThroughLecture(1) : navigateToPath(next.path))}
      data-next-topic
    >
      {continuesLecture ? 'Continue the lecture' : `Next: ${next.title}`}
      <ArrowRight size={16} />
    </Button>
  )
}
