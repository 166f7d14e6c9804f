import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { probabilityOfDisjointQuorums } from '../../../protocols/quorum/combinatorics.ts'
import { MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import { formatWholePercent } from '../model/stalenessText.ts'
import type { QuorumSizesChangeHandler } from './QuorumSizesGrid.tsx'
import { MAX_COLUMNS_WITH_FULL_LABELS, QuorumSizesGrid, type QuorumSizesGridCell } from './QuorumSizesGrid.tsx'

/** The chance of a stale read for each W and R. A dense table omits the percent signs. */
export function StaleReadChanceGrid({
  sizes,
  onChoose,
}: {
  sizes: ReplicaCountAndQuorumSizes
  onChoose: QuorumSizesChangeHandler
}) {
  const cellOf = (w: number, r: number): QuorumSizesGridCell => {
    const risk = probabilityOfDisjointQuorums(sizes.n, w, r)
    const label = formatWholePercent(risk)
    return { text: sizes.n > MAX_COLUMNS_WITH_FULL_LABELS ? label.replace('%', '') : label, label, risk }
  }
  return (
    <QuorumSizesGrid
      name="Chance of a stale read"
      sizes={sizes}
      maxSize={MAX_REPLICAS_ON_SLIDER}
      cellOf={cellOf}
      onChoose={onChoose}
    />
  )
}
