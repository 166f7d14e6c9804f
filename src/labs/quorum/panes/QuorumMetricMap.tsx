import { listQuorumSizesNearChosenSize, listSpreadQuorumSizes } from '../actions/scenarioEdits.ts'
import { formatWholePercent } from '../model/stalenessText.ts'
import { type QuorumCalculatorSettings, withQuorumParameters } from '../pages/explore/exploreSettings.ts'
import { quorumMetricById } from '../pages/explore/metrics.ts'
import { largestMinorityWriteQuorum } from '../sliders/tradeoffs.ts'
import { type QuorumSizesChangeHandler, QuorumSizesGrid, type QuorumSizesGridCell } from './QuorumSizesGrid.tsx'

/** With more replicas, only the current cell has space for its chance of a stale read. */
const MAX_N_WITH_ALL_CHANCES = 7
/** With more replicas, the headings would touch, so the map shows only a few sizes from the whole range. */
const MAX_N_WITH_ALL_SIZES = 10
const SPREAD_SIZE_COUNT = 7
/** The other metrics have longer numbers and no colors, so their map shows fewer cells, each with its number. */
const MAX_COLUMNS_OF_OTHER_METRICS = 5

interface QuorumMetricMapProps {
  settings: QuorumCalculatorSettings
  /** Whether to label the rows in which both sides of a partition accept writes. */
  marksMinorityWrites?: boolean
  onChoose: QuorumSizesChangeHandler
}

/** Shows the selected metric for each W and R. A click sets both sizes. */
export function QuorumMetricMap({ settings, marksMinorityWrites, onChoose }: QuorumMetricMapProps) {
  const { n } = settings
  const metric = quorumMetricById(settings.figure)
  const isStaleness = metric.id === 'stale'
  function cellOf(w: number, r: number): QuorumSizesGridCell {
    const value = metric.of(withQuorumParameters(settings, { w, r }))
    if (!isStaleness) return { text: (metric.short ?? metric.text)(value), label: metric.text(value), risk: 0 }
    const label = formatWholePercent(value)
    const isCurrent = w === settings.w && r === settings.r
    const hasNumber = isCurrent || (value > 0 && n <= MAX_N_WITH_ALL_CHANCES)
    return { text: hasNumber ? label : value === 0 ? '✓' : '', label, risk: value }
  }
  return (
    <QuorumSizesGrid
      name={metric.name}
      sizes={settings}
      listSizes={(chosen) =>
        isStaleness
          ? listSpreadQuorumSizes(chosen, n, n > MAX_N_WITH_ALL_SIZES ? SPREAD_SIZE_COUNT : n)
          : listQuorumSizesNearChosenSize(chosen, n, MAX_COLUMNS_OF_OTHER_METRICS)
      }
      bracket={
        isStaleness && marksMinorityWrites
          ? { lastW: largestMinorityWriteQuorum(n), text: 'Both sides can write' }
          : undefined
      }
      widensChosenColumn={isStaleness && n > MAX_N_WITH_ALL_CHANCES}
      cellOf={cellOf}
      onChoose={onChoose}
    />
  )
}
