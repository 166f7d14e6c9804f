import { use, useEffect, useMemo, useRef } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { withEventNames } from '../../engine/run/realignActions.ts'
import { stableNameOfMessage } from '../../engine/run/stableNamesOfSteps.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { usePlayer } from '../../store/player/player.ts'
import type { BranchDefinition } from '../../store/session/branchTree.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun } from '../../store/session/session.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { useFocusPanelUntilClosed } from '../../ui/hooks/useFocusPanelUntilClosed.ts'
import { TimelineLaneProviderContext } from '../../ui/narration/useNodeChipStyle.ts'
import { PanelCloseButton } from '../PanelCloseButton.tsx'
import type { DeliveryOrderOutcome } from './deliveryOrders.ts'
import { WhatIfOutcomeCard } from './OutcomeCard.tsx'
import { WhatIfOutcomeTable } from './OutcomeTable.tsx'
import { groupDeliveryOrdersByOutcome, summarizeOutcomes, type WhatIfOutcome } from './outcomes.ts'
import type { MessagesToReorder } from './simulateOrders.ts'
import { useWhatIfSimulation } from './useWhatIfSimulation.ts'
import styles from './WhatIfPanel.module.css'
import { WhatIfProgressIndicator } from './WhatIfProgressIndicator.tsx'
import { previewDeliveryOrder } from './whatIfStore.ts'

/**
 * Describes a new branch that forks at the current step and delivers the in-flight messages in the given order, one per
 * step.
 */
export function defineBranchWithDeliveryOrder(
  { branch, cursor, recording }: Pick<LoadedRun, 'branch' | 'cursor' | 'recording'>,
  order: readonly MessageId[],
): BranchDefinition {
  const [action, ...later] = order.map((message, i): ScenarioAction => {
    const first = withEventNames({ do: 'deliver', message, at_step: cursor }, recording)
    const before = order[i - 1]
    if (before === undefined) return first
    // `at_event` names the event after which this action runs. That event is the arrival of the previous message, and
    // it has the same name as that message.
    return { ...first, at_step: cursor + i, at_event: stableNameOfMessage(recording, before) as string }
  })
  return { parent: branch, action: action as ScenarioAction, later }
}

/** Shows the outcomes of all orders in which the messages in flight after the current step can arrive. */
export function WhatIfPanel() {
  const opened = useLoadedRun()
  return opened && <WhatIfContent opened={opened} />
}

function WhatIfContent({ opened }: { opened: LoadedRun }) {
  const { cursor, protocol } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const simulation = useWhatIfSimulation(scenario, cursor)
  const { reordering, results, state } = simulation
  const lab = use(TimelineLaneProviderContext)
  const outcomes = useMemo(
    () =>
      groupDeliveryOrdersByOutcome(
        results,
        propertySuiteOf(protocol, scenario).properties,
        lab?.hiddenProperties?.(scenario.config),
      ),
    [results, protocol, lab, scenario],
  )
  useOutcomeNarration(state === 'done' ? reordering : undefined, outcomes)
  const presenting = useIsPresenting()
  const box = useRef<HTMLElement>(null)
  useFocusPanelUntilClosed(box, '[data-asks-futures]')
  useEffect(() => () => previewDeliveryOrder([]), [])
  const watch = (result: DeliveryOrderOutcome) => {
    const player = usePlayer.getState()
    player.seek(cursor)
    player.setSteppingMode('events')
    mainSession.getState().addBranch(defineBranchWithDeliveryOrder(opened, result.order))
    player.play()
  }
  return (
    <section
      ref={box}
      className={styles.whatIf}
      tabIndex={-1}
      aria-label="What if?"
      data-futures={state}
      data-presenting={presenting || undefined}
    >
      <header>
        <h2 className={presenting ? 'visually-hidden' : undefined}>What if the order changes?</h2>
        <PanelCloseButton />
      </header>
      <WhatIfProgressIndicator {...simulation} />
      <ul className={styles.outcomes}>
        {outcomes.map((outcome) => (
          <WhatIfOutcomeCard
            key={outcome.results[0]?.order.join()}
            outcome={outcome}
            all={outcomes}
            messages={reordering?.messages ?? []}
            onWatch={watch}
          />
        ))}
      </ul>
      {reordering && state === 'done' && <WhatIfOutcomeTable outcomes={outcomes} messages={reordering.messages} />}
      {reordering && !presenting && (
        <p className={styles.note}>
          The simulator delivered {reordering.messages.length} messages in every possible order. All other messages kept
          their usual delays.
        </p>
      )}
    </section>
  )
}

/** Shows a summary of the outcomes above the figure while the panel is open. */
function useOutcomeNarration(reordering: MessagesToReorder | undefined, outcomes: readonly WhatIfOutcome[]): void {
  const overrideNarration = useView((view) => view.overrideNarration)
  useEffect(() => {
    if (reordering === undefined) return
    overrideNarration(summarizeOutcomes({ ...reordering, moved: reordering.messages.length }, outcomes))
    return () => overrideNarration(undefined)
  }, [reordering, outcomes, overrideNarration])
}
