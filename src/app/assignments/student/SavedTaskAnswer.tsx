import { useEffect, useEffectEvent, useRef, useState } from 'react'
import type { TaskAnswer } from '../../../engine/lecture/handIn.ts'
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

function AnswerOfItem({ item, attempt, looksSolved }: SavedTaskAnswerProps & { item: ItemOnScreen<'task'> }) {
  const version = typeof attempt === 'object' ? scenarioOfCurrentBranch(attempt) : attempt
  const [replayed, setReplayed] = useState<TaskReplay & { version: typeof version; answer: TaskAnswer }>()
  const latest = replayed?.version === version ? replayed : undefined
  const changeCount = useRef(0)
  // "Try again" must not bring the saved answer back.
  const hasAttempted = useRef(false)
  const saved = item.answer as TaskAnswer | undefined
  /** The answer that this tab has saved or restored last. Any other saved answer comes from another tab. */
  const known = useRef(saved)
  /** Resolves to the version that `restore` has put on screen. */
  const restored = useRef<Promise<typeof version>>(undefined)

  async function restore(): Promise<void> {
    if (saved === undefined) return
    known.current = saved
    const [count, { screen }] = [++changeCount.current, useLecture.getState()]
    const { meetsGoals, refusal, show } = await replayTaskAnswer(item, saved)
    if (count !== changeCount.current) return
    // The teacher may have changed the task, or the answer may come from a file.
    item.saveVerdict(saved, meetsGoals)
    setReplayed({ version, answer: saved, meetsGoals, refusal })
    const now = useLecture.getState()
    if (now.isActive && now.screen === screen) restored.current = show?.()
  }

  const onAttempt = useEffectEvent(async () => {
    const count = ++changeCount.current
    if (attempt === undefined) return hasAttempted.current ? undefined : restore()
    hasAttempted.current = true
    const isRestored = (await restored.current) === version
    if (!isRestored) restored.current = undefined
    const { lecture } = useLecture.getState()
    const answer = typeof attempt === 'string' ? { at: attempt } : await readAnswerFromRun(item, attempt)
    const { meetsGoals, refusal } = await replayTaskAnswer(item, answer)
    const stored = lecture && findItemOfScreen(lecture, item.screen)
    const wasSolved =
      stored?.answer && (stored.meetsGoals ?? (await replayTaskAnswer(item, stored.answer as TaskAnswer)).meetsGoals)
    if (count !== changeCount.current) return
    setReplayed({ version, answer: (isRestored && known.current) || answer, meetsGoals, refusal })
    // Saving a restored answer again could overwrite the next answer of the tab that it came from.
    if (isRestored) return
    // Only the teacher's file can tell for sure which settings of a page are offered.
    if (meetsGoals || (!wasSolved && (refusal === undefined || answer.at !== undefined))) {
      known.current = answer
      item.save(answer)
      item.saveVerdict(answer, meetsGoals)
    }
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: a step through the same run is no new attempt
  useEffect(() => void onAttempt(), [version])

  // The next attempt in this tab must start from the other tab's settings, moves and functions, or it would erase them.
  const followOtherTab = useEffectEvent(() => haveSameJsonText(saved, known.current) || restore())
  // biome-ignore lint/correctness/useExhaustiveDependencies: each saved answer may come from another tab
  useEffect(() => void followOtherTab(), [saved])

  function showSavedAnswer(): void {
    item.discardTypedCode()
    void restore()
  }

  const isSavedAnswerHidden =
    saved !== undefined &&
    (attempt === undefined || item.unsavedCode !== undefined || (latest && !haveSameJsonText(latest.answer, saved)))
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

function describeSavedAnswer(item: ItemOnScreen, isHidden: boolean): string {
  const { answer, meetsGoals, keyStep } = item
  if (
    keyStep.kind === 'task' &&
    keyStep.task.functions &&
    (answer === undefined || (item.unsavedCode !== undefined && !meetsGoals))
  )
    return 'Your code is saved as you type. It becomes your answer when it runs without an error.'
  if (answer === undefined) return 'You have no answer yet. Each attempt is saved.'
  if (meetsGoals === undefined) return 'Your answer is saved.'
  if (!meetsGoals) return 'Your answer is saved, but it earns points only if it meets every goal.'
  return isHidden
    ? 'Your saved answer meets every goal. It stays until another attempt meets them too.'
    : 'This attempt is saved as your answer.'
}
