import type { ReactNode } from 'react'
import { loadDhtComparison } from '../../../../page-models/overlays/compare/pageResults.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { DhtDiagram } from './DhtDiagram.tsx'

const MARGIN = 12

/** Draws only Chord's ring and CAN's square, because five diagrams would be too small to tell apart. */
export async function drawDhtComparisonThumbnail(urlState: string, { width, height }: ElementSize): Promise<ReactNode> {
  const { comparison, step } = await loadDhtComparison(urlState)
  const size = { width: width / 2 - 2 * MARGIN, height: height - 2 * MARGIN }
  return comparison.runs.slice(0, 2).map((lookup, i) => (
    <g key={lookup.name} transform={`translate(${MARGIN + (i * width) / 2} ${MARGIN})`}>
      <DhtDiagram lookup={lookup} step={step} size={size} isNamed={false} />
    </g>
  ))
}
