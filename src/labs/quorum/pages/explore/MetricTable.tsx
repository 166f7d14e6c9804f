import type { QuorumSizesChangeHandler } from '../../panes/QuorumSizesGrid.tsx'
import {
  MAX_COLUMNS_WITH_FULL_LABELS,
  QuorumSizesGrid,
  type QuorumSizesGridCell,
} from '../../panes/QuorumSizesGrid.tsx'
import type { QuorumCalculatorSettings } from './exploreSettings.ts'
import { withQuorumParameters } from './exploreSettings.ts'
import styles from './MetricTable.module.css'
import { quorumMetricById } from './metrics.ts'

interface QuorumMetricTableProps {
  settings: QuorumCalculatorSettings
  onChoose: QuorumSizesChangeHandler
}

/** Shows the selected metric for each W and R. */
export function QuorumMetricTable({ settings, onChoose }: QuorumMetricTableProps) {
  const metric = quorumMetricById(settings.figure)
  const cellOf = (w: number, r: number): QuorumSizesGridCell => {
    const value = metric.of(withQuorumParameters(settings, { w, r }))
    return {
      text: (metric.short ?? metric.text)(value),
      label: `${metric.name} ${metric.text(value)}`,
      risk: metric.id === 'stale' ? value : 0,
    }
  }
  return (
    <div className={styles.table}>
      <QuorumSizesGrid
        name={metric.name}
        sizes={settings}
        maxSize={MAX_COLUMNS_WITH_FULL_LABELS}
        cellOf={cellOf}
        onChoose={onChoose}
      />
    </div>
  )
}
