import { formatNodeName } from '../../scene/nodeName.ts'
import { useNotation } from '../../ui/narration/useNotation.ts'
import { DataTable } from '../../ui/stage/TableView.tsx'
import type { DeliveryOrderOutcome, ReorderableMessage } from './deliveryOrders.ts'
import { formatOutcomeHeading, type WhatIfOutcome } from './outcomes.ts'
import styles from './WhatIfPanel.module.css'

interface Props {
  readonly outcomes: readonly WhatIfOutcome[]
  readonly messages: readonly ReorderableMessage[]
}

/** All outcomes in one table, which is collapsed at first. */
export function WhatIfOutcomeTable({ outcomes, messages }: Props) {
  const { write } = useNotation()
  const formatOrder = ({ order }: DeliveryOrderOutcome) =>
    order
      .flatMap((id) => messages.filter((message) => message.id === id))
      .map(({ label, to }) => write(`${label} to ${formatNodeName(to)}`))
      .join(', then ')
  return (
    <details className={styles.table}>
      <summary>Table of outcomes</summary>
      <DataTable
        caption="Outcomes of all delivery orders"
        omitIfEmpty
        titles={['Outcome', 'Orders', 'Violated invariants', 'Example order']}
        rows={outcomes.map((outcome) => [
          write(formatOutcomeHeading(outcome, outcomes)),
          outcome.results.length,
          outcome.violated.join(', ') || 'none',
          formatOrder(outcome.results[0] as DeliveryOrderOutcome),
        ])}
      />
    </details>
  )
}
