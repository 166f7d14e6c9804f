import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { KeyStepProgressDots } from '../../ui/timeline/scrubber/KeyStepProgressDots.tsx'
import { PresenterFooter } from '../presenter/PresenterFooter.tsx'

/** The footer of a lab page in presenter mode or during a lecture. In a lecture, it shows the page's key steps. */
export function LectureNavigationBar() {
  const page = useCurrentLectureStopStore((stop) => stop.page)
  const presenting = useIsPresenting()
  const settings = useView(({ page }) => (page?.kind === 'lab' ? page.rest : ''))
  if (page === undefined && !presenting) return null
  // The key step's question is shown only while the page has the settings that the question was written for.
  // A text screen has no settings, so it always shows its question.
  const keyStep = page?.keySteps[page.currentIndex]
  return (
    <PresenterFooter
      aria-label={page ? 'Lecture navigation' : 'Page navigation'}
      data-keeps-focus
      isCompact={page === undefined}
      question={keyStep?.at === settings ? keyStep?.question : undefined}
      progress={
        page && (
          <KeyStepProgressDots
            claims={page.keySteps.map(({ claim }) => claim)}
            currentIndex={page.currentIndex}
            onSelect={page.onSelect}
          />
        )
      }
    />
  )
}
