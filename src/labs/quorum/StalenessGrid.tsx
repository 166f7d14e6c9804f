import { quorumMissProbability } from '../../protocols/quorum/subsets.ts'
import { percentText } from './picture/chances.ts'
import { type GridCell, MAX_WIDE_COLUMNS, SizesGrid } from './SizesGrid.tsx'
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
  const cellOf = (w: number, r: number): GridCell => {
    const risk = quorumMissProbability(sizes.n, w, r)
    const label = percentText(risk)
    return { text: sizes.n > MAX_WIDE_COLUMNS ? label.replace('%', '') : label, label, risk }
  }
  return (
    <SizesGrid name="Chance of a stale read" sizes={sizes} maxSize={MAX_SLIDER_N} cellOf={cellOf} onChoose={onChoose} />
  )
}
