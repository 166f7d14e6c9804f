import type { ReactNode } from 'react'
import { mesosDesignUrlCodec } from '../../../../page-models/mesos/design/urlState.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { MESOS_DESIGN_FIGURE_ENTRIES } from './figures.ts'
import { DESIGN_PANEL, PanelTextContext } from './panel.tsx'

/** Draws the two panels of a figure side by side, without their text. */
export function drawMesosDesignThumbnail(urlState: string, { width, height }: ElementSize): ReactNode {
  const state = mesosDesignUrlCodec.read(urlState)
  const { panels } = MESOS_DESIGN_FIGURE_ENTRIES[state.figure].build(state)
  const scale = Math.min(width / (panels.length * DESIGN_PANEL.width), height / DESIGN_PANEL.height)
  const top = (height - scale * DESIGN_PANEL.height) / 2
  return (
    <PanelTextContext value={false}>
      {panels.map((panel, i) => (
        <g key={i} transform={`translate(${(i * width) / panels.length} ${top}) scale(${scale})`}>
          {panel}
        </g>
      ))}
    </PanelTextContext>
  )
}
