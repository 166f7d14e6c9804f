import type { ReactNode } from 'react'
import { mesosDesignUrlCodec } from '../../../../page-models/mesos/design/urlState.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { IsFigureTextVisibleContext } from '../../../../ui/marks/FigureText.tsx'
import { MESOS_DESIGN_FIGURES_BY_NAME } from './figures.ts'
import { DESIGN_PANEL_SIZE } from './panel.tsx'

/** Draws the two panels of a figure side by side, without their text. */
export function drawMesosDesignThumbnail(urlState: string, { width, height }: ElementSize): ReactNode {
  const state = mesosDesignUrlCodec.read(urlState)
  const { panels } = MESOS_DESIGN_FIGURES_BY_NAME[state.figure].build(state)
  const scale = Math.min(width / (panels.length * DESIGN_PANEL_SIZE.width), height / DESIGN_PANEL_SIZE.height)
  const top = (height - scale * DESIGN_PANEL_SIZE.height) / 2
  return (
    <IsFigureTextVisibleContext value={false}>
      {panels.map((panel, i) => (
        <g key={i} transform={`translate(${(i * width) / panels.length} ${top}) scale(${scale})`}>
          {panel}
        </g>
      ))}
    </IsFigureTextVisibleContext>
  )
}
