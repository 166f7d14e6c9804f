import { useRef } from 'react'
import {
  formatAmountInWords,
  formatResourcesInWords,
  resourceAmount,
  resourceKindsOf,
} from '../../../protocols/mesos/resources.ts'
import { layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { FigureArrow } from '../../../ui/marks/FigureArrow.tsx'
import { FigureCard, type FigureCardBody } from '../../../ui/marks/FigureCard.tsx'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { MESOS_ARROW_GAP } from '../layout/capsules.ts'
import { heightOfResourceCells } from '../layout/resourceCells.ts'
import { locateTaskCard, TASK_CARD_REST, type TaskCardShape } from '../layout/taskCards.ts'
import { getFrameworkColors } from '../model/frameworkStyle.ts'
import { PATH_AHEAD } from './figureParts.tsx'
import { MessageFollower } from './MessageFollower.tsx'
import { type MesosMessageOpener, propsOfMesosMessageShape } from './messageHandlers.ts'
import { ResourceCells } from './ResourceCells.tsx'

const AMOUNT_LINE_HEIGHT = 15

/** Draws tasks that are in flight to an agent. */
export function MesosTaskCard({ card, onOpen }: { card: TaskCardShape; onOpen: MesosMessageOpener | undefined }) {
  const { place, launches, identity, titles, amount, box, scale, origin } = card
  const [{ record }] = launches
  const { density, middle } = place
  const { ink, tint } = getFrameworkColors(identity)
  const arrow = useRef<SVGGElement>(null)
  const group = useRef<SVGGElement>(null)
  const frame = useRef<SVGGElement>(null)
  const cells = useRef<SVGGElement>(null)
  const draw = (position: number) => {
    const { growth, cardShift, cellsShift, opacity } = locateTaskCard(card, position)
    const [x, y] = [origin.x * (1 - growth), origin.y * (1 - growth)]
    group.current?.setAttribute('transform', `translate(${x} ${y}) scale(${growth})`)
    frame.current?.setAttribute('transform', `translate(${-cardShift} 0)`)
    frame.current?.setAttribute('opacity', String(opacity))
    cells.current?.setAttribute('transform', `translate(${-cellsShift} 0)`)
    arrow.current?.setAttribute('opacity', growth < 1 || cellsShift > 0 ? '0' : '1')
  }
  // The cells are in line with the agent's cells, on which they will land.
  const cellsY = middle - heightOfResourceCells(scale) / 2
  const cellsBottom = cellsY + heightOfResourceCells(scale)
  const { bodyBox } = layOutCard(box, { title: titles, density })
  const bodies = [
    [formatResourcesInWords(amount)],
    resourceKindsOf(amount).map((kind) => formatAmountInWords(kind, resourceAmount(amount, kind))),
  ].map(
    (lines): FigureCardBody => ({
      width: Math.max(...lines.map((line) => estimateTextWidth(line, 13))) - density.padding / 2,
      height: cellsBottom - bodyBox.y + lines.length * AMOUNT_LINE_HEIGHT,
      draw: ({ x, y, height }) =>
        lines.map((line, i) => {
          const lineY = (cellsBottom + y + height) / 2 + AMOUNT_LINE_HEIGHT * (i - (lines.length - 1) / 2)
          return <FigureText key={line} x={x} y={lineY} text={line} size={13} weight={550} fill={ink} />
        }),
    }),
  )
  const tip = { x: place.box.x + place.box.width + MESOS_ARROW_GAP, y: middle }
  return (
    <>
      <FigureArrow
        ref={arrow}
        {...PATH_AHEAD}
        path={{ corners: [{ x: box.x, y: middle }, tip] }}
        label={{
          x: (tip.x + box.x) / 2,
          y: middle - 18,
          text: ['run'],
          width: box.x - tip.x - 8,
          size: 14,
          font: 'code',
          weight: 600,
        }}
      />
      <g ref={group} data-task-card={place.name} {...propsOfMesosMessageShape(record.id, onOpen)}>
        <FigureCard
          ref={frame}
          {...{ box, density, bodies }}
          title={titles}
          frame={{ fill: tint, stroke: ink, strokeWidth: 2.5 }}
        />
        <g ref={cells}>
          <ResourceCells
            x={bodyBox.x}
            y={cellsY}
            groups={[{ id: 'task', use: 'task', amount, identity }]}
            scale={scale}
          />
        </g>
      </g>
      {onOpen && <MessageFollower id={record.id} rest={TASK_CARD_REST} draw={draw} />}
    </>
  )
}
