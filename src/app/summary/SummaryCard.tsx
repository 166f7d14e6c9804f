import { ArrowRight } from 'lucide-react'
import { type ComponentProps, use, useMemo } from 'react'
import { createPortal } from 'react-dom'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { LabViews } from '../../labs/lab.ts'
import type { Lesson, LessonLink } from '../../labs/lesson.ts'
import { currentConclusion } from '../../store/player/keySteps.ts'
import { useRunAnalysis } from '../../store/session/analyzeMainRun.ts'
import { analysisOf, conclusionOf, openingOfConclusion, outcomeTableOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { findPageThatOpenedRun } from '../../store/url/runOrigin.ts'
import { BREAKPOINTS } from '../../ui/breakpoints.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { useSummaryContainerStore } from '../../ui/stage/SummaryCardContainer.tsx'
import { useNextButtonSlot } from '../../ui/timeline/controls/nextButtonSlot.ts'
import { isInLecture, stepThroughLecture, useLecture } from '../lecture/lectureStore.ts'
import { trySuggestion, useAskedQuestion } from '../outcome/askedQuestion.ts'
import { OutcomeTableButton } from '../outcome/OutcomeTableButton.tsx'
import { OutcomeTablePreview } from '../outcome/OutcomeTablePreview.tsx'
import { suggestNextChange } from '../outcome/suggestNextChange.ts'
import { findNextSystemLesson, runOwnLessonCommand } from '../own-system/ownLessons.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { LabContext } from '../run-page/labContext.ts'
import { RunFailureNotice } from '../run-page/RunFailureNotice.tsx'
import styles from './SummaryCard.module.css'
import { countLikelyChanges, findWrittenReplaySummary, getRunSummaryTexts } from './summaryContent.ts'
import { useIsTappingOver } from './useIsTappingOver.ts'

interface SummaryCardProps {
  readonly hasNotice?: boolean
}

/**
 * The card at the end of a run. After a lesson, it has the main idea. After any other run, it has the table behind the
 * conclusion. Both end with one thing to try and the next topic.
 */
export function SummaryCard(props: SummaryCardProps) {
  const opened = useLoadedRun()
  const views = use(LabContext)?.views
  return opened && views && <CardOfRun opened={opened} views={views} {...props} />
}

function CardOfRun({ opened, views, hasNotice }: SummaryCardProps & { opened: LoadedRun; views: LabViews }) {
  const answer = useAskedQuestion()?.answer
  const { summary, isOutcome, suggestion, next, related, hasConclusion } = useMemo(
    () => buildCardContent(opened, views),
    [opened, views],
  )
  const isTesting = useRunAnalysis(hasConclusion)
  const idea = answer ?? summary
  // On a phone, the table would leave too little height for the figure, so it opens on demand.
  const isNarrow = useMediaQuery(BREAKPOINTS.narrow)
  const isPhone = useMediaQuery(BREAKPOINTS.phone)
  const isInSidebar = useSummaryContainerStore(({ element }) => element === null)
  // On a phone, the main button replaces Next, which has no step left to go to.
  const dock = useNextButtonSlot(({ element }) => (isPhone && isInSidebar ? element : null))
  const isSuggestionFirst = isOutcome && suggestion !== undefined
  const onward = useNextTopicButton(next, opened, dock !== null && isSuggestionFirst)
  const main = isSuggestionFirst
    ? {
        children: suggestion.label,
        title: suggestion.question,
        onClick: () => trySuggestion(suggestion),
        'data-suggestion': true,
      }
    : onward
  return (
    <section
      className={styles.card}
      aria-label="Summary"
      data-summary={isOutcome ? 'outcome' : 'lesson'}
      aria-busy={isTesting || undefined}
      data-expects-columns={(isTesting && isOutcome && countLikelyChanges(opened) > 1) || undefined}
    >
      {idea && (
        <>
          <h2>{answer ? 'Answer' : 'Summary'}</h2>
          <p className={styles.idea}>{idea}</p>
        </>
      )}
      {hasConclusion && !isOutcome && outcomeTableOf(opened).columns.length > 0 && (
        <OutcomeTableButton opened={opened} />
      )}
      {related && (
        <p className={styles.related}>
          See also:
          {related.map(({ title, path }) => (
            <a key={path} href={`#${path}`}>
              {title}
            </a>
          ))}
        </p>
      )}
      {hasNotice && <RunFailureNotice opened={opened} views={views} offeredRemedy={suggestion?.label} />}
      {isOutcome &&
        (isNarrow ? (
          <div>
            {dock && isSuggestionFirst && onward && (
              <ArrowButton {...onward} weight="quiet" className={styles.besideFacts} />
            )}
            <OutcomeTableButton opened={opened} />
          </div>
        ) : (
          <OutcomeTablePreview opened={opened} />
        ))}
      <div className={styles.onward}>
        {suggestion && (
          <div className={styles.suggestion}>
            <h2>{isOutcome ? 'Try next' : 'Try this'}</h2>
            <p>{suggestion.question}</p>
          </div>
        )}
        <div className={styles.buttons}>
          {suggestion && !(dock && isSuggestionFirst) && (
            <Button weight={isOutcome ? 'solid' : 'plain'} onClick={() => trySuggestion(suggestion)} data-suggestion>
              {suggestion.label}
            </Button>
          )}
          {onward && !dock && !isTesting && (
            <ArrowButton {...onward} weight={isSuggestionFirst ? 'quiet' : 'solid'} className={styles.next} />
          )}
        </div>
      </div>
      {dock && main && !isTesting && createPortal(<DockedButton key={main.children} {...main} />, dock)}
    </section>
  )
}

function buildCardContent(opened: LoadedRun, views: LabViews) {
  const lesson: Partial<Lesson> = views.lessons ? getRunSummaryTexts(opened, views.lessons) : {}
  if (lesson.summary !== undefined)
    return { ...lesson, isOutcome: false, hasConclusion: currentConclusion(opened) !== undefined }
  const written = findWrittenReplaySummary(opened)
  if (written !== undefined) return { summary: written, isOutcome: false, hasConclusion: false }
  const analysis = analysisOf(opened)
  // The conclusion is normally the headline. It moves to the card if an author has written the last headline.
  const conclusion = currentConclusion(opened) ? undefined : conclusionOf(opened)
  return {
    summary: conclusion && sentenceToText(openingOfConclusion(opened) ?? conclusion.says),
    isOutcome: !conclusion && outcomeTableOf(opened).rows.length > 0,
    suggestion: suggestNextChange(opened, views) ?? (analysis?.next && lesson.suggestion),
    // A replay leads back to its live system, and not on to another topic.
    next: findPageThatOpenedRun(opened.scenario)?.kind === 'live' ? undefined : lesson.next,
    related: undefined,
    hasConclusion: true,
  }
}

/** During a lecture, the button continues the lecture instead of opening the next topic. */
function useNextTopicButton(next: LessonLink | undefined, { scenario }: LoadedRun, isShort: boolean) {
  const continuesLecture = useLecture(isInLecture)
  const ownLesson = findNextSystemLesson(scenario)
  const open = (path: string) =>
    ownLesson === undefined ? navigateToPath(path) : runOwnLessonCommand('continueOnSameSystem', ownLesson, scenario)
  return (
    next && {
      children: continuesLecture ? 'Continue the lecture' : isShort ? 'Next lesson' : `Next: ${next.title}`,
      onClick: () => (continuesLecture ? stepThroughLecture(1) : open(next.path)),
      'data-next-topic': true,
    }
  )
}

function ArrowButton({ children, ...props }: ComponentProps<typeof Button>) {
  return (
    <Button {...props}>
      {children}
      <ArrowRight size={16} />
    </Button>
  )
}

function DockedButton({ onClick, ...props }: ComponentProps<typeof Button>) {
  const isReady = useIsTappingOver()
  return (
    <ArrowButton
      {...props}
      weight="solid"
      className={styles.docked}
      aria-disabled={!isReady}
      onClick={(event) => {
        if (!isReady) return
        // This button is about to disappear, so move the keyboard focus to the main area.
        event.currentTarget.closest('main')?.focus({ preventScroll: true })
        onClick?.(event)
      }}
    />
  )
}
