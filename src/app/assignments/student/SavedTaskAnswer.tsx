import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { TaskAnswer } from '../../../assignments/handIn.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { useLecture } from '../../lecture/lectureStore.ts'
import { findItemOfScreen, type ItemOnScreen, useItemOnScreen } from './currentItem.ts'
import styles from './StudentAssignmentPage.module.css'
import { readAnswerFromRun, replayTaskAnswer, type TaskReplay } from './taskReplay.ts'

interface SavedTaskAnswerProps {
  /** The run on screen, or the page's URL state. Undefined while the student has changed nothing. */
  readonly attempt: LoadedRun | string | undefined
  /** Whether the panel has ticked every goal. */
  readonly looksSolved?: boolean
}

/**
 * Saves each attempt at an assignment's task, and restores it when the student returns. An answer that meets every goal
 * is replaced only by another such answer.
 */
export function SavedTaskAnswer(props: SavedTaskAnswerProps) {
  const item = useItemOnScreen()
  return item?.kind === 'task' && <AnswerOfItem key={item.id} item={item} {...props} />
}

function AnswerOfItem({ item, attempt, looksSolved }: SavedTaskAnswerProps & { item: ItemOnScreen }) {
  const version = typeof attempt === 'object' ? scenarioOfCurrentBranch(attempt) : attempt
  const [replayed, setReplayed] = useState<TaskReplay & { version: typeof version; answer: TaskAnswer }>()
  const latest = replayed?.version === version ? replayed : undefined
  const changeCount = useRef(0)
  // "Try again" must not bring the saved answer back.
  const hasAttempted = useRef(false)
  const saved = item.answer as TaskAnswer | undefined

  async function restore(): Promise<void> {
    if (saved === undefined) return
    const [count, { screen }] = [changeCount.current, useLecture.getState()]
    const { meetsGoals, refusal, show } = await replayTaskAnswer(item, saved)
    if (count !== changeCount.current) return
    // The teacher may have changed the task, or the answer may come from a file.
    item.save(saved, meetsGoals)
    setReplayed({ version, answer: saved, meetsGoals, refusal })
    const now = useLecture.getState()
    if (now.isActive && now.screen === screen) show?.()
  }

  const onAttempt = useEffectEvent(async () => {
    const count = ++changeCount.current
    if (attempt === undefined) return hasAttempted.current ? undefined : restore()
    hasAttempted.current = true
    const { lecture } = useLecture.getState()
    const answer = typeof attempt === 'string' ? { at: attempt } : await readAnswerFromRun(item, attempt)
    const { meetsGoals, refusal } = await replayTaskAnswer(item, answer)
    const stored = lecture && findItemOfScreen(lecture, item.screen)
    const wasSolved =
      stored?.answer && (stored.meetsGoals ?? (await replayTaskAnswer(item, stored.answer as TaskAnswer)).meetsGoals)
    if (count !== changeCount.current) return
    setReplayed({ version, answer, meetsGoals, refusal })
    // Only the teacher's file can tell for sure which settings of a page are offered.
    if (meetsGoals || (!wasSolved && (refusal === undefined || answer.at !== undefined))) item.save(answer, meetsGoals)
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: a step through the same run is no new attempt
  useEffect(() => void onAttempt(), [version])

  function showSavedAnswer(): void {
    if (item.typedCode) item.saveTypedCode(undefined)
    void restore()
  }

  const isSavedAnswerHidden =
    saved !== undefined &&
    (attempt === undefined || hasOtherCode(item) || (latest && !haveSameJsonText(latest.answer, saved)))
  const usesOtherChanges = looksSolved && latest?.meetsGoals === false
  const warning = latest?.refusal ?? (usesOtherChanges && 'It needs a change that this task does not offer.')
  return (
    <div className={styles.form}>
      <div role="status" data-saved-answer={saved && (item.meetsGoals ? 'met' : 'missed')}>
        {warning && <p className={styles.warning}>This attempt does not count. {warning}</p>}
        <p>{describeSavedAnswer(item, isSavedAnswerHidden === true)}</p>
      </div>
      {isSavedAnswerHidden && <Button onClick={showSavedAnswer}>Show my saved answer</Button>}
    </div>
  )
}

const hasOtherCode = ({ typedCode = {}, answer }: ItemOnScreen): boolean =>
  Object.entries(typedCode).some(
    ([name, code]) => code.trim() !== (answer as TaskAnswer | undefined)?.functions?.[name]?.trim(),
  )

function describeSavedAnswer(item: ItemOnScreen, isHidden: boolean): string {
  const { answer, meetsGoals, keyStep } = item
  if (keyStep.task?.functions && (answer === undefined || (hasOtherCode(item) && !meetsGoals)))
    return 'Your code is saved as you type. It becomes your answer when it runs without an error.'
  if (answer === undefined) return 'You have no answer yet. Each attempt is saved.'
  if (meetsGoals === undefined) return 'Your answer is saved.'
  if (!meetsGoals) return 'Your answer is saved, but it earns points only if it meets every goal.'
  return isHidden
    ? 'Your saved answer meets every goal. It stays until another attempt meets them too.'
    : 'This attempt is saved as your answer.'
}
