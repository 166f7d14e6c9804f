import { use, useEffect, useMemo, useRef } from 'react'
import { propertySuiteOf } from '../../engine/run/protocol.ts'
import { usePlayer } from '../../store/player/player.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { mainSession, useLoadedRun } from '../../store/session/session.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { useFocusPanelUntilClosed } from '../../ui/hooks/useFocusPanelUntilClosed.ts'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import { PanelCloseButton } from '../PanelCloseButton.tsx'
import { defineBranchWithDeliveryOrder } from './deliveryOrderBranch.ts'
import type { DeliveryOrderOutcome } from './deliveryOrders.ts'
import { WhatIfOutcomeCard } from './OutcomeCard.tsx'
import { WhatIfOutcomeTable } from './OutcomeTable.tsx'
import { groupDeliveryOrdersByOutcome, summarizeOutcomes, type WhatIfOutcome } from './outcomes.ts'
import type { MessagesToReorder } from './simulateOrders.ts'
import { useWhatIfSimulation } from './useWhatIfSimulation.ts'
import styles from './WhatIfPanel.module.css'
import { WhatIfProgressIndicator } from './WhatIfProgressIndicator.tsx'
import { previewDeliveryOrder } from './whatIfStore.ts'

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
  const lab = use(SharedLabViewsContext)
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
