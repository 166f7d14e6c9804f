import { Play } from 'lucide-react'
import { type KeyboardEvent, useState } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { closePanel } from '../../store/panel.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { LabeledSelect } from '../../ui/controls/LabeledSelect.tsx'
import { useNotation } from '../../ui/narration/useNotation.ts'
import type { DeliveryOrderOutcome, ReorderableMessage } from './deliveryOrders.ts'
import styles from './OutcomeCard.module.css'
import { formatDeliveryOrderCount, formatOutcomeHeading, type WhatIfOutcome } from './outcomes.ts'
import { previewDeliveryOrder } from './whatIfStore.ts'

interface Props {
  readonly outcome: WhatIfOutcome
  readonly all: readonly WhatIfOutcome[]
  readonly messages: readonly ReorderableMessage[]
  onWatch(result: DeliveryOrderOutcome): void
}

/** Describes one outcome, shows how many delivery orders lead to it, and lets the user watch one of these orders. */
export function WhatIfOutcomeCard({ outcome, all, messages, onWatch }: Props) {
  const { write } = useNotation()
  const { results, violated } = outcome
  const [index, setIndex] = useState(0)
  const result = results[index] as DeliveryOrderOutcome
  const total = sumOverItems(all, (other) => other.results.length)
  const preview = () => previewDeliveryOrder(result.order)
  const chooseOrder = (value: string) => {
    setIndex(Number(value))
    previewDeliveryOrder((results[Number(value)] as DeliveryOrderOutcome).order)
  }
  // Handle Enter and Escape here, because the page's keyboard shortcuts ignore keys that are pressed in a `<select>`.
  const onKeyDown = (event: KeyboardEvent) => {
    if (!(event.target instanceof HTMLSelectElement) || !['Enter', 'Escape'].includes(event.key)) return
    event.preventDefault()
    if (event.key === 'Enter') onWatch(result)
    else closePanel()
  }
  return (
    <li
      className={styles.card}
      data-outcome={results.length}
      data-broken={violated.length > 0 || undefined}
      onPointerEnter={preview}
      onFocus={preview}
      onKeyDown={onKeyDown}
    >
      <h3>{write(formatOutcomeHeading(outcome, all))}</h3>
      <p>{formatDeliveryOrderCount(results.length, total)}</p>
      {violated.map((label) => (
        <p key={label} className={styles.violation}>
          The invariant “{label}” is violated.
        </p>
      ))}
      {results.length > 1 && (
        <LabeledSelect
          label="Delivery order"
          options={Object.fromEntries(results.map((_, i) => [String(i), `${i + 1} of ${results.length}`]))}
          value={String(index)}
          onChange={chooseOrder}
        />
      )}
      <Button onClick={() => onWatch(result)}>
        <Play size={14} fill="currentColor" />
        Watch this outcome
      </Button>
      <details>
        <summary>Messages in this order</summary>
        <ol data-order={result.order.join()}>
          {result.order.map((id, i) => {
            const { label, from, to } = findById(messages, id) as ReorderableMessage
            return (
              <li key={id}>
                The message <code dir="auto">{write(label)}</code> from {write(formatNodeName(from))} arrives at{' '}
                {write(formatNodeName(to))}.<small>{result.finds[i]}</small>
              </li>
            )
          })}
        </ol>
      </details>
    </li>
  )
}
