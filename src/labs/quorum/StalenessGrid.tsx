import { quorumMissProbability } from '../../protocols/quorum/subsets.ts'
import { formatWholePercent } from './picture/chances.ts'
import { MAX_WIDE_COLUMNS, type QuorumSizesCell, QuorumSizesGrid } from './SizesGrid.tsx'
import { MAX_SLIDER_N } from './sizes.ts'
import type { QuorumSizes } from './sliders/worstCase.ts'

/** The chance of a stale read for each W and R. A dense table omits the percent signs. */
export function StalenessGrid({
  sizes,
  onChoose,
}: {
  sizes: QuorumSizes
  onChoose(sizes: Pick<QuorumSizes, 'w' | 'r'>): void
}) {
  const cellOf = (w: number, r: number): QuorumSizesCell => {
    const risk = quorumMissProbability(sizes.n, w, r)
    const label = formatWholePercent(risk)
    return { text: sizes.n > MAX_WIDE_COLUMNS ? label.replace('%', '') : label, label, risk }
  }
  return (
    <QuorumSizesGrid
      name="Chance of a stale read"
      sizes={sizes}
      maxSize={MAX_SLIDER_N}
      cellOf={cellOf}
      onChoose={onChoose}
    />
  )
}
