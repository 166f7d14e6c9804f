import { ArrowRight } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { parseKeyStepHeadline } from '../../narration/story/keyStepClaims.ts'
import { useIsQuestionOpen } from '../../store/presentedStop.ts'
import { openExerciseAsRun, type UnvalidatedExerciseScenario } from '../../store/url/openExerciseAsRun.ts'
import { Button } from '../controls/Button.tsx'
import { NarrationOrLectureHeadline } from '../narration/Narration.tsx'
import type { NodeChipStyleGetter } from '../narration/NodeChip.tsx'
import { getPlainNodeChipStyle } from '../narration/NodeChip.tsx'
import { LabPageFrame } from '../page/LabPageFrame.tsx'
import { useOmittedDetail } from '../page/useOmittedDetail.ts'
import { useScreenToggles } from '../page/useScreenToggles.ts'
import { flushUrlState } from '../page/useUrlState.ts'
import styles from './ExercisePage.module.css'

interface ExercisePageProps {
  /** The last part of the topic line, such as "Node 10 joins". */
  question?: string
  /** The input fields in which the user enters the exercise. */
  fields: ReactNode
  /** The answer in one sentence. In a string, text between asterisks is highlighted. */
  headline: Sentence | string
  /** The style of each node's chip in the headline. */
  toneOf?: NodeChipStyleGetter
  /** Creates the scenario that "Step through it" opens. Without it, the button is disabled. */
  scenario: (() => UnvalidatedExerciseScenario) | undefined
  /** The path of the same exercise as a problem, with a form instead of the answer. */
  tryFirstPath?: string
  /** A sentence above the answer, such as the reason why there is no run. */
  note?: ReactNode
  /** A drawing beside the answer. An `svg` with a `viewBox` is scaled to the column. */
  figure?: ReactNode
  /** A drawing of only the given values. While a lecture asks a question, it replaces `figure` and the answer. */
  givenFigure?: ReactNode
  /** The whole answer, usually as `ExerciseSection`s. */
  children: ReactNode
}

/** The layout of every "Enter your own exercise" page: a headline, a strip of fields, and the whole answer. */
export function ExercisePage(props: ExercisePageProps) {
  const {
    question,
    fields,
    headline,
    toneOf = getPlainNodeChipStyle,
    scenario,
    tryFirstPath,
    note,
    figure,
    givenFigure,
    children,
  } = props
  const answer = useRef<HTMLDivElement>(null)
  useOmittedDetail(answer)
  const needsControls = useScreenToggles().controls
  const isQuestionOpen = useIsQuestionOpen()
  return (
    <LabPageFrame
      title="Your own exercise"
      subtitle={question}
      narration={
        <NarrationOrLectureHeadline
          sentence={typeof headline === 'string' ? parseKeyStepHeadline(headline, []) : headline}
          toneOf={isQuestionOpen ? getPlainNodeChipStyle : toneOf}
        />
      }
      actions={
        !isQuestionOpen && (
          <>
            {tryFirstPath && (
              <Button
                className={styles.stepThrough}
                data-control
                onClick={() => {
                  flushUrlState()
                  location.hash = tryFirstPath
                }}
              >
                Let me try first
              </Button>
            )}
            <Button
              weight={scenario ? 'solid' : 'plain'}
              className={styles.stepThrough}
              data-control
              data-shown-to-audience
              disabled={scenario === undefined}
              onClick={() => {
                flushUrlState()
                if (scenario) void openExerciseAsRun(scenario)
              }}
            >
              Step through it
              <ArrowRight size={18} />
            </Button>
          </>
        )
      }
    >
      <div>
        <form
          className={styles.fields}
          aria-label="Exercise"
          data-aside={!(needsControls || isQuestionOpen) || undefined}
          onSubmit={(event) => event.preventDefault()}
        >
          <fieldset className={styles.givenValues} disabled={isQuestionOpen}>
            {fields}
          </fieldset>
        </form>
        {isQuestionOpen ? (
          <div ref={answer} className={styles.answer} data-exercise-given>
            {givenFigure && <div className={styles.givenFigure}>{givenFigure}</div>}
          </div>
        ) : (
          <>
            {note && <div className={styles.note}>{note}</div>}
            <div ref={answer} className={styles.answer} data-testid="exercise-answer" data-exercise-answer>
              {figure && (
                <div className={styles.figure} data-detail="figure">
                  {figure}
                </div>
              )}
              <div className={styles.sections}>
                {children}
                <p className={styles.omissionNote} data-omission-note hidden>
                  Part of the answer does not fit on this screen.
                </p>
              </div>
            </div>
          </>
        )}
      </div>
    </LabPageFrame>
  )
}

interface ExerciseSectionProps {
  title: string
  /** Muted text after the title. */
  subtitle?: ReactNode
  /** The rule behind the answer, shown below the content. Use `<b>` for its main point. */
  explanation?: ReactNode
  children: ReactNode
}

/**
 * A titled part of the answer. A `Table` inside gets the exercise style, and scrolls sideways if it is wide.
 */
export function ExerciseSection({ title, subtitle, explanation, children }: ExerciseSectionProps) {
  return (
    <div className={styles.section} data-detail="section">
      <h2>
        {title} {subtitle && <span data-detail="explanation">{subtitle}</span>}
      </h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region */}
      <section className={styles.content} tabIndex={0} aria-label={title}>
        {children}
      </section>
      {explanation && (
        <p className={styles.explanation} data-detail="explanation">
          {explanation}
        </p>
      )}
    </div>
  )
}
