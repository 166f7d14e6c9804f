import { useMemo } from 'react'
import { sentenceToText } from '../../engine/record/stepNote.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import type { LabViews } from '../../labs/lab.ts'
import { notationOf } from '../../narration/notationOf.ts'
import { findFirstInvariantViolations } from '../../scene/firstViolations.ts'
import { formatViolatedProperty } from '../../scene/invariantStatus.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { isOnClock, useClock } from '../../store/clock/clockState.ts'
import { currentConclusion, getHeadlineForUserCodeError } from '../../store/player/keySteps.ts'
import { useIsSteppingByKeySteps } from '../../store/player/player.ts'
import { useRunAnalysis } from '../../store/session/analyzeMainRun.ts'
import { analysisOf } from '../../store/session/conclusionOf.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { performActionsAndPlay } from '../../store/session/performAction.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { findWrittenReplaySummary } from '../summary/summaryContent.ts'
import styles from './RunFailureNotice.module.css'

interface StuckRunNoticeProps {
  opened: LoadedRun
  views: LabViews
  /** Whether the remedy is named in the text, for an audience, instead of on a button. */
  namesRemedy?: boolean | undefined
  /** The label of a button nearby, which the notice does not repeat. */
  offeredRemedy?: string
  /** Set if the summary or the lesson says the same. A live region that appears with its text would not be announced. */
  isSpokenOnly?: boolean
}

/**
 * At the end of a run, reports any violated invariant or unfinished work, with the reason and a suggested fix. Shows
 * nothing if there is no such problem. If code written by the user failed, shows that error at every step.
 */
export function RunFailureNotice(props: StuckRunNoticeProps) {
  // Only some labs have the hook `useHidesVerdicts`. The key remounts the component when the hook changes, because
  // React requires the same hooks in every render.
  return <NoticeOfLab key={props.views.useHidesVerdicts?.name} {...props} />
}

function NoticeOfLab({ opened, views, namesRemedy, offeredRemedy, isSpokenOnly }: StuckRunNoticeProps) {
  const { useHidesVerdicts = () => false } = views
  const hidesVerdicts = useHidesVerdicts()
  const { frame, recording, protocol, tree, branch, cursor } = opened
  const isAtEnd = recording.complete && recording.stopAfter(cursor) <= cursor
  const { scenario } = tree.branch(branch)
  const { complete, length } = recording
  const userError = useMemo(
    () => (complete ? protocol.progress?.userCodeFailure?.(recording.frame(length)) : undefined),
    [complete, protocol, recording, length],
  )
  // A conclusion already states every problem.
  const hasConclusion = currentConclusion(opened) !== undefined
  // So does the sentence of a settled system, which must not be followed by the failures of earlier actions.
  const isSummarized = useClock(isOnClock) || hasConclusion
  const atEnd = useMemo(
    () => (isAtEnd && !isSummarized ? (protocol.progress?.stuck?.(frame, scenario) ?? []) : []),
    [isAtEnd, isSummarized, protocol, frame, scenario],
  )
  const isExplained = findWrittenReplaySummary(opened) !== undefined
  const problems = hidesVerdicts || isExplained ? [] : userError === undefined ? atEnd : [userError]
  const [first] = problems
  // One cause may hold up several nodes, but it is one problem.
  const others = distinctItems(problems.map(({ says }) => sentenceToText(says))).slice(1)
  const violation = useViolationMessage(opened, isAtEnd, hidesVerdicts ? undefined : views.describeViolation)
  const isKeyStepMode = useIsSteppingByKeySteps()
  const repeatsHeadline = isKeyStepMode && violation === undefined && getHeadlineForUserCodeError(opened) !== undefined
  const labRemedy = first && views.remedy?.(opened)
  const needsSearch = first !== undefined && userError === undefined && !labRemedy && !isSpokenOnly
  const isSearching = useRunAnalysis(needsSearch)
  const found = userError ? userError.remedy : needsSearch ? analysisOf(opened)?.next?.stuck?.remedy : undefined
  const remedy = labRemedy ?? (first && found)
  const { write } = notationOf(protocol, scenario)
  const applyRemedy = () => {
    if (labRemedy) labRemedy.run()
    else if (found) performActionsAndPlay(found.actions)
  }
  if (hasConclusion)
    return (
      hidesVerdicts && (
        <div className={styles.stuck} data-outdated-conclusion>
          <p>This is the outcome of the earlier code, because your latest edit has not run.</p>
        </div>
      )
    )
  return (
    // Always mounted, because screen readers announce only additions to an existing live region.
    <div
      className={styles.stuck}
      role="status"
      aria-busy={isSearching || undefined}
      data-stuck={isSpokenOnly ? undefined : (first || violation) && 'true'}
    >
      {(first || violation) && (
        <p className={repeatsHeadline || isSpokenOnly ? 'visually-hidden' : undefined}>
          {violation && <span className={violation.isBroken ? styles.broken : undefined}>{violation.says} </span>}
          {first && write(sentenceToText(first.says)).replace(/[.]?$/, '.')}
          {others.length > 0 &&
            ` There ${others.length === 1 ? 'is 1 more problem' : `are ${others.length} more problems`}.`}
          {namesRemedy && remedy && ` ${write(remedy.label)}.`}
        </p>
      )}
      {!namesRemedy && !isSpokenOnly && remedy && write(remedy.label) !== offeredRemedy && (
        <Button className={styles.remedy} onClick={applyRemedy}>
          {write(remedy.label)}
        </Button>
      )}
    </div>
  )
}

/** Returns a sentence about a violated invariant, at the step of the violation and again at the end of the run. */
function useViolationMessage(
  { recording, protocol, cursor, tree, branch }: LoadedRun,
  isAtEnd: boolean,
  describeViolation: LabViews['describeViolation'],
): { says: string; isBroken: boolean } | undefined {
  const canCheck = recording.complete && describeViolation !== undefined
  const violations = useMemo(
    () => (canCheck ? findFirstInvariantViolations(recording, propertySuiteOf(protocol, recording).properties) : []),
    [canCheck, recording, protocol],
  )
  if (!canCheck) return undefined
  const violation = violations.find(({ step }) => step === cursor) ?? (isAtEnd ? violations[0] : undefined)
  if (violation === undefined)
    return isAtEnd && tree.branch(branch).scenario.without?.length
      ? {
          says: 'With your code change, no invariant was violated in this run. Another run might still violate one.',
          isBroken: false,
        }
      : undefined
  const { property, step } = violation
  const when = step === cursor ? '' : ` (step ${formatStepNumber(recording, step)})`
  const reason = describeViolation(property.name, recording.frame(step))
  return { isBroken: true, says: `${formatViolatedProperty(property)}${when}${reason ? `: ${reason}` : ''}.` }
}
