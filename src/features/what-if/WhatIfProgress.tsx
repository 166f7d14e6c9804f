import { Button } from '../../ui/controls/Button.tsx'
import type { WhatIfSimulation } from './useWhatIfSimulation.ts'
import styles from './WhatIfProgress.module.css'

/**
 * Shows how many delivery orders have been simulated, or why the simulation ended early. Shows nothing when it is done.
 */
export function WhatIfProgress({
  state,
  done,
  total,
  why,
  onCancel,
}: {
  state: WhatIfSimulation['state']
  done: number
  total: number | undefined
  why: string | undefined
  onCancel: () => void
}) {
  if (state === 'done') return null
  if (state === 'failed')
    return (
      <p className={styles.failed} role="alert">
        Could not simulate the delivery orders: {why}.
      </p>
    )
  const count = `${done} of ${total ?? '…'} delivery orders`
  if (state === 'cancelled') return <p className={styles.progress}>Canceled after {count}.</p>
  return (
    <p className={styles.progress}>
      <progress aria-label="Delivery orders simulated" max={total ?? 1} value={done} />
      {count}
      <Button onClick={onCancel}>Cancel</Button>
    </p>
  )
}
