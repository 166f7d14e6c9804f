import { kindOfHandlerInput } from '../../../engine/run/stableNamesOfSteps.ts'
import { jumpToStep } from '../../../store/player/player.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { InvariantStatusIcon } from '../../../ui/invariants/InvariantStatusIcon.tsx'
import { findOfferAnsweredByDraft } from '../answer/draft.ts'
import { useUnsentOfferAnswer } from '../answer/draftStore.ts'
import { checkPlacementConditions, isPlacementGoalMet } from '../answer/goal.ts'
import { findOffersAwaitingUser } from '../model/openOffers.ts'
import { findUserControlledFramework } from '../model/participants.ts'
import type { MesosRun } from '../typedRun.ts'
import { useMesosRun } from '../typedRun.ts'
import styles from './PlacementGoalPane.module.css'

const STATUS_LABELS = { holds: 'Met', violated: 'Missed', pending: 'Open' } as const

/**
 * Shows the goal for a user who answers offers. It checks the draft as it changes, and afterward shows the verdict on
 * the answer.
 */
export function PlacementGoalPane() {
  const opened = useMesosRun()
  const draft = useUnsentOfferAnswer().draft
  if (opened === undefined) return null
  const world = opened.frame
  const answer = findOfferAnsweredByDraft(draft, world)
  const framework = answer?.framework ?? findUserControlledFramework(world)
  if (framework === undefined) return null
  const canPlaceTasks = findOffersAwaitingUser(world).some(
    (open) => open.framework === framework && open.waiting.length > 0,
  )
  // The step at which the user answered. The goal is checked at that step, not at the current one. Later, the user's
  // tasks finish and free their resources, which would hide that they blocked another framework.
  const answerStep = canPlaceTasks ? undefined : lastAnswerStep(opened, framework)
  const checkedWorld = answerStep === undefined ? world : opened.recording.frame(answerStep)
  const parts = checkPlacementConditions(checkedWorld, framework, (answer && draft?.places) ?? {})
  const isMet = isPlacementGoalMet(parts)
  const verdict = isMet ? 'Your answer met the goal' : 'Your answer missed the goal'
  return (
    <section className={styles.pane} aria-label="Your goal" data-goal-met={answerStep && isMet}>
      <header>
        <h2 aria-live="polite">
          {answerStep === undefined || parts.length === 0 ? `Your goal as ${framework}’s scheduler` : verdict}
        </h2>
        {answerStep !== undefined && !isMet && <Button onClick={() => jumpToStep(answerStep - 1)}>Try again</Button>}
      </header>
      {parts.length === 0 && <p>Add tasks to {framework}, then drag them onto the offered agents.</p>}
      <ul>
        {parts.map(({ id, label, status, feedback }) => (
          <li key={id} data-goal-part={id} data-status={status}>
            <InvariantStatusIcon state={status} />
            <span>
              <span className="visually-hidden">{STATUS_LABELS[status]}: </span>
              {label}
              <small>{feedback}</small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}

function lastAnswerStep({ recording, cursor }: MesosRun, framework: string): number | undefined {
  return recording.steps.findLast(
    ({ index, kind, node, input }) =>
      index <= cursor &&
      kind === 'command' &&
      node === framework &&
      ['accept', 'decline'].includes(kindOfHandlerInput(input)),
  )?.index
}
