import type { MultiTierLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { formatChartNumber } from '../../../ui/formatChartNumber.ts'
import {
  type LoadTestGroupId,
  startLoadTests,
  stopLoadTests,
  useLoadTestProgressStore,
} from '../load-test/loadTestStore.ts'
import styles from './panes.module.css'

interface LoadTestControlsProps {
  slot: LoadTestGroupId
  configs: readonly MultiTierLoadTestConfig[]
  label: string
}

/** A button that starts or stops load tests, with their progress. */
export function LoadTestControls({ slot, configs, label }: LoadTestControlsProps) {
  const { state, tallies } = useLoadTestProgressStore((all) => all[slot])
  const sent = sumOfField(tallies, 'sent')
  const all = sumOfField(configs, 'requests')
  return (
    <p className={styles.playing} data-crowd={slot} data-state={state}>
      <Button onClick={() => (state === 'playing' ? stopLoadTests(slot) : startLoadTests(slot, configs))}>
        {state === 'playing' ? 'Stop' : label}
      </Button>
      {state === 'failed'
        ? 'The load test failed to run.'
        : (sent > 0 || state === 'playing') && `${formatChartNumber(sent)} of ${formatChartNumber(all)} requests sent`}
    </p>
  )
}
