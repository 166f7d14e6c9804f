import { Button } from '../../ui/controls/Button.tsx'
import type { WhatIfSimulationHandle } from './useWhatIfSimulation.ts'
import styles from './WhatIfProgressIndicator.module.css'

/**
 * Shows how many delivery orders have been simulated, or why the simulation ended early. Shows nothing when it is done.
 */
export function WhatIfProgressIndicator({ state, results, reordering, error, cancel }: WhatIfSimulationHandle) {
  if (state === 'done') return null
  if (state === 'failed')
    return (
      <p className={styles.failed} role="alert">
        Could not simulate the delivery orders: {error}.
      </p>
    )
  const count = `${results.length} of ${reordering?.total ?? '…'} delivery orders`
  if (state === 'cancelled') return <p className={styles.progress}>Canceled after {count}.</p>
  return (
    <p className={styles.progress}>
      <progress aria-label="Delivery orders simulated" max={reordering?.total ?? 1} value={results.length} />
      {count}
      <Button onClick={cancel}>Cancel</Button>
    </p>
  )
}
